description: Only the standby is slow.
source: https://community.cloudera.com/t5/Support-Questions/Standby-Namenode-is-getting-RPC-latency-bad-health-alert/m-p/43131
state: healthy_3
changes:
  namenodes:
    0: {rpc_wait_ms: 2.0, rpc_waiting: 0}
    1: {rpc_wait_ms: 6500.0, rpc_waiting: 300}
checks:
  HDFS_RPC_QUEUE:
    severity: warning
    objects: [batch/hdfs/nn-1/namenode]
    causes: [hdfs.rpc_queue.standby]
