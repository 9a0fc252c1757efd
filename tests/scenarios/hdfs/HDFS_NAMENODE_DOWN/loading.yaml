description: A NameNode is loading its image.
source: https://github.com/stackabletech/hdfs-operator/issues/488
state: healthy_2
changes:
  namenodes:
    1: {safe_mode: $remove, last_txid: $remove, checkpoint_txid: $remove, checkpoint_at: $remove, failed_name_dirs: $remove,
      started_at: $remove, version: $remove, live_datanodes: $remove, reported_datanodes: $remove, rpc_wait_ms: $remove,
      rpc_waiting: $remove, state: initializing, ready: false, not_ready_reason: it loads its image (43% done), heap_used_bytes: 8589934592}
checks:
  HDFS_NAMENODE_DOWN:
    severity: warning
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.starting]
gate:
  prod/hdfs/node1/namenode: [wait, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [wait, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [wait, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
