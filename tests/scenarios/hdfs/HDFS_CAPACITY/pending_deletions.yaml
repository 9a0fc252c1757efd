description: Deleted blocks still fill the disks.
state: healthy_3
changes:
  datanodes:
    0: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    1: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    2: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    3: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
  pending: {deletion: 30000000, total_blocks: 50000000}
checks:
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity.pending_deletions]
  HDFS_PENDING:
    severity: warning
    objects: []
    causes: [hdfs.pending.deletions]
