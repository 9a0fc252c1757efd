description: The standby is down, so no checkpoints are made.
source: https://community.cloudera.com/t5/Support-Questions/standby-NameNode-failure-to-start-root-cause-analysis/m-p/311700
state: healthy_2
changes:
  namenodes:
  - instance: prod/hdfs/node1/namenode
    state: active
    ready: true
    safe_mode: false
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    last_txid: 60080000
    checkpoint_txid: 80000
    checkpoint_at: '2026-11-09T12:00:00Z'
    failed_name_dirs: []
    started_at: '2026-11-20T08:00:00Z'
    version: 3.5.0
    live_datanodes: 4
    reported_datanodes: 4
    rpc_wait_ms: 0.4
    rpc_waiting: 0
  - {instance: prod/hdfs/node2/namenode, error: nothing listens on port 8020 of 10.0.2.1, error_kind: not_running}
checks:
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.standby_down]
  HDFS_CHECKPOINT_AGE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.checkpoint.standby_down]
gate:
  prod/hdfs/node1/namenode: [refuse, HDFS_FAILOVER_PAIR, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [refuse, HDFS_FAILOVER_PAIR, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [refuse, HDFS_FAILOVER_PAIR, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
