description: No NameNode reports its block pool.
state: healthy_2
changes:
  block_pools:
  - id: BP-1
    namenodes: [nn1]
  - id: BP-2
    namenodes: [nn9]
checks:
  HDFS_BLOCK_POOL_UNKNOWN:
    severity: unknown
    objects: []
    causes: [check.query_failed]
