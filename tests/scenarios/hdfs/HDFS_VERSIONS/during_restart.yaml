description: Versions differ shortly after a NameNode restart.
state: healthy_2
changes:
  namenodes:
    1: {started_at: '2026-11-23T08:00:00Z'}
  datanodes:
    2: {version: 3.4.1}
checks:
  HDFS_VERSIONS:
    severity: ok
    objects: []
    causes: []
