description: Millions of deletions delay heartbeats.
state: healthy_3
changes:
  namenodes:
    0: {version: 3.3.6}
    1: {version: 3.3.6}
  datanodes:
    0:
      capacity_bytes: 107374182400
      used_bytes: 85899345920
      remaining_bytes: 21474836480
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 107374182400
      used_bytes: 85899345920
      remaining_bytes: 21474836480
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 107374182400
      used_bytes: 85899345920
      remaining_bytes: 21474836480
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      version: 3.3.6
    3:
      used_bytes: $remove
      contact_age_s: 100.0
      capacity_bytes: 107374182400
      remaining_bytes: 107374182400
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 0, remaining_bytes: 107374182400, kind: DISK}
      version: 3.3.6
  pending: {deletion: 5000000, total_blocks: 900000}
checks:
  HDFS_DATANODE_STALE:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.datanode.deleting]
  HDFS_PENDING:
    severity: warning
    objects: []
    causes: [hdfs.pending.deletions]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.balancer.run, hdfs.balancer.pending_deletions, hdfs.balancer.stale_datanodes]
