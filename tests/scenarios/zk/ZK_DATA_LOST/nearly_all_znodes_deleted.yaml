description: Nearly all znodes were deleted.
state: healthy_2
changes:
  servers:
    0: {znodes: 30}
checks:
  ZK_DATA_LOST:
    severity: critical
    objects: [nightly]
    causes: [zk.data.partly_lost]
