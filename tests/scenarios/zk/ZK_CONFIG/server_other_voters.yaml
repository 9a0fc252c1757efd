description: A server has other voters.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {znodes: $remove, ephemerals: $remove, zxid: '0x300010000'}
    1:
      members:
        2: {address: '10.0.0.9:2888:3888'}
checks:
  ZK_CONFIG:
    severity: critical
    objects: [node2]
    causes: [zk.config]
