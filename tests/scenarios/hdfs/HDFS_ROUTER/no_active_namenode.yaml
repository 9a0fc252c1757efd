description: A router knows no active NameNode.
source: https://github.com/apache/hadoop/pull/5138
state: healthy_3
changes:
  routers:
  - address: 127.0.0.1:41967
    status: RUNNING
    without_active: [ns2]
checks:
  HDFS_ROUTER:
    severity: critical
    objects: ['127.0.0.1:41967']
    causes: [hdfs.router.no_active_namenode]
