description: A DataNode has blocks of another cluster.
source: https://github.com/microsoft/pai/issues/2637
state: healthy_3
changes:
  namenodes:
    0: {version: 3.3.6}
    1: {version: 3.3.6}
  datanodes:
    0:
      capacity_bytes: 107374182400
      used_bytes: 5368709120
      remaining_bytes: 102005473280
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 5368709120, remaining_bytes: 102005473280, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 107374182400
      used_bytes: 5368709120
      remaining_bytes: 102005473280
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 5368709120, remaining_bytes: 102005473280, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 107374182400
      used_bytes: 5368709120
      remaining_bytes: 102005473280
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 5368709120, remaining_bytes: 102005473280, kind: DISK}
      version: 3.3.6
    3:
      live: false
      capacity_bytes: 107374182400
      used_bytes: 5368709120
      remaining_bytes: 102005473280
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 5368709120, remaining_bytes: 102005473280, kind: DISK}
      version: 3.3.6
  logs:
  - name: batch/hdfs/dn-4/datanode
    lines: ['java.io.IOException: Incompatible clusterIDs in /d1: namenode clusterID = A; datanode clusterID = B']
checks:
  HDFS_SERVER_LOG:
    severity: warning
    objects: [dn-4/datanode]
    causes: [hdfs.incompatible_cluster_ids]
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.incompatible_cluster_ids]
