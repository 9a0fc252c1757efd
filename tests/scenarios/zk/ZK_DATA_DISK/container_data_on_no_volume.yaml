description: The container's data is on no volume.
state: healthy
changes:
  taken_at: '2027-01-10T02:37:02.973306Z'
  expected:
    1: $remove
    2: $remove
    0: {client_port: 42135}
  servers:
    1: $remove
    2: $remove
    0: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0}
  files:
    0:
      log: $remove
      config: /conf/zoo.cfg
      changed: false
      uptime_s: 1000.0
      purge_interval_h: 0
      purge_keeps: 3
      syncs: true
      write_limit_bytes: 1048575
      prometheus: false
      folders:
      - {path: /database, mount: /database, used_bytes: 40960, available_bytes: 61440, passing: true}
checks:
  ZK_DATA_DISK:
    severity: warning
    objects: [node1]
    causes: [zk.disk.no_volume]
