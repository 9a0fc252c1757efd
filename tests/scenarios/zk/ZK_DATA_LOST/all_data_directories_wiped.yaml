description: All data directories were wiped.
state: healthy_2
changes:
  servers:
    0: {zxid: '0x100000000', znodes: 5}
checks:
  ZK_DATA_LOST:
    severity: critical
    objects: [nightly]
    causes: [zk.data.wiped]
