description: The NameNode waits for a DataNode that is down.
source: https://www.systutorials.com/hdfs-stays-in-safe-mode-because-of-reported-blocks-not-reaching-0-9990-of-total-blocks/
state: healthy_3
changes:
  namenodes:
    0: {safe_mode: true, safe_mode_reason: The reported blocks 1968810 needs additional 5071 blocks to reach the threshold
        0.9990 of total blocks}
    1: {safe_mode: true, safe_mode_reason: The reported blocks 1968810 needs additional 5071 blocks to reach the threshold
        0.9990 of total blocks}
  datanodes: {3: $remove}
  datanode_probes:
    3: {uptime_s: $remove, error: refused, error_kind: not_running}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.safe_mode.datanodes_down]
  HDFS_DATANODE_MISSING:
    severity: critical
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.datanode_missing]
