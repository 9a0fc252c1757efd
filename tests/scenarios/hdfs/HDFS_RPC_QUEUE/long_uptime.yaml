description: A NameNode of an affected version has run for weeks.
source: https://issues-test.apache.org/jira/browse/HDFS-15131
state: healthy_3
changes:
  namenodes:
    0: {started_at: '2021-05-11T09:00:00Z', rpc_wait_ms: 4000.0}
checks:
  HDFS_RPC_QUEUE:
    severity: unknown
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.rpc_queue.slows_with_uptime]
