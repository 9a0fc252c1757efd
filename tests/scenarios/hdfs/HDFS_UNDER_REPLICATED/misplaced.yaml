description: Blocks have all replicas, but on too few racks.
state: healthy_2
changes:
  replicated_blocks: {low_redundancy: 90000, badly_distributed: 90000}
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: []
    causes: [hdfs.under_replicated.misplaced]
