description: Most znodes were deleted.
state: healthy_2
changes:
  servers:
    0: {znodes: 500}
checks:
  ZK_DATA_LOST:
    severity: warning
    objects: [nightly]
    causes: [zk.data.partly_lost]
