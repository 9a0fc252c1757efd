description: A voter is far behind.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {znodes: $remove, ephemerals: $remove, zxid: '0x300010000'}
    2: {zxid: '0x30000ec78'}
checks:
  ZK_QUORUM:
    severity: warning
    objects: [node3]
    causes: [zk.quorum.syncing]
  ZK_ZXID_LAG:
    severity: critical
    objects: [node3]
    causes: [zk.zxid_lag]
gate:
  prod/zk/node1: [wait, ZK_QUORUM]
  prod/zk/node2: [wait, ZK_QUORUM]
  prod/zk/node3: [wait, ZK_LAGGING]
  prod/zk/node1 prod/zk/node2: [refuse, ZK_QUORUM]
  prod/zk/node2 prod/zk/node3: [refuse, ZK_LAGGING, ZK_QUORUM]
