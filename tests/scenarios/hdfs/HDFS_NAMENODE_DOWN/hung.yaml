description: A NameNode does not respond in time.
state: healthy_2
changes:
  namenodes:
    1: {state: $remove, ready: $remove, safe_mode: $remove, heap_used_bytes: $remove, heap_max_bytes: $remove, last_txid: $remove,
      checkpoint_txid: $remove, checkpoint_at: $remove, failed_name_dirs: $remove, started_at: $remove, version: $remove,
      live_datanodes: $remove, reported_datanodes: $remove, rpc_wait_ms: $remove, rpc_waiting: $remove, error: no answer
        to getServiceStatus within 5 s, error_kind: silent}
checks:
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.not_responding]
gate:
  prod/hdfs/node1/namenode: [unknown, HDFS_FAILOVER_PAIR, HDFS_SILENT, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [unknown, HDFS_FAILOVER_PAIR, HDFS_SILENT, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [unknown, HDFS_SILENT]
  prod/hdfs/node1/datanode: [unknown, HDFS_SILENT]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [unknown, HDFS_SILENT]
  prod/hdfs/node2/journalnode: [unknown, HDFS_SILENT]
  prod/hdfs/node2/datanode: [unknown, HDFS_SILENT]
  prod/hdfs/node3/journalnode: [unknown, HDFS_SILENT]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [unknown, HDFS_FAILOVER_PAIR, HDFS_SILENT, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [unknown, HDFS_SILENT]
