description: A router is in safe mode.
state: healthy_2
changes:
  routers:
  - {address: 'r1:50071', status: SAFEMODE}
  - {address: 'r2:50071', status: RUNNING}
checks:
  HDFS_ROUTER:
    severity: warning
    objects: ['r1:50071']
    causes: [hdfs.router.safe_mode]
