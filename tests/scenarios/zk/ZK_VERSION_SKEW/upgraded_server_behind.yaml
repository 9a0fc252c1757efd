description: An upgraded server is behind.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {znodes: $remove, ephemerals: $remove, version: 3.8.4, zxid: '0x300010000'}
    1: {version: 3.9.4}
    2: {zxid: '0x30000ec78'}
checks:
  ZK_VERSION_SKEW:
    severity: warning
    objects: [node2]
    causes: [zk.version.upgrade_stalled]
