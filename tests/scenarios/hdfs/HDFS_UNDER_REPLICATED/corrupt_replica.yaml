description: A corrupt replica does not count.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove, rack: /r2}
    1: {volumes: $remove, rack: /r1}
    2: {volumes: $remove, rack: /r2}
    3: {volumes: $remove, rack: /r1}
    4: {volumes: $remove, rack: /r2}
    5: {volumes: $remove, rack: /r1}
  replicated_blocks: {low_redundancy: 1, corrupt: 1}
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: []
    causes: [hdfs.under_replicated.corrupt_replicas]
