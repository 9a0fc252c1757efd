description: The block pools could not be read.
state: healthy_2
changes:
  unread: {block_pools: no DataNode tells its block pools}
checks:
  HDFS_BLOCK_POOL_UNKNOWN:
    severity: unknown
    objects: []
    causes: [hdfs.inventory.block_pools_unknown]
