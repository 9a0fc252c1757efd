description: Other programs fill a DataNode that has little HDFS data.
source: https://issues.apache.org/jira/browse/HDFS-3570
state: healthy_3
changes:
  namenodes:
    0: {version: 3.3.6}
    1: {version: 3.3.6}
  datanodes:
    0:
      capacity_bytes: 107374182400
      used_bytes: 64424509440
      remaining_bytes: 42949672960
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 64424509440, remaining_bytes: 42949672960, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 107374182400
      used_bytes: 64424509440
      remaining_bytes: 42949672960
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 64424509440, remaining_bytes: 42949672960, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 107374182400
      used_bytes: 64424509440
      remaining_bytes: 42949672960
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 64424509440, remaining_bytes: 42949672960, kind: DISK}
      version: 3.3.6
    3:
      capacity_bytes: 107374182400
      used_bytes: 8589934592
      remaining_bytes: 1073741824
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 8589934592, remaining_bytes: 1073741824, kind: DISK}
      version: 3.3.6
checks:
  HDFS_DATANODE_FULL:
    severity: critical
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.full.non_dfs]
  HDFS_NON_DFS_USE:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.non_dfs_use]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.balancer.non_dfs]
