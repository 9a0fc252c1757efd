description: The ensemble is too small for a spare.
state: healthy_2
changes:
  snapshot_marks: $remove
  expected: {2: $remove}
  servers:
    2: $remove
    0:
      znodes: $remove
      ephemerals: $remove
      zxid: '0x300010000'
      members: {2: $remove}
      synced_followers: 1
    1:
      members: {2: $remove}
checks:
  ZK_QUORUM:
    severity: warning
    objects: []
    causes: [zk.quorum.too_small]
