description: Unpurged logs fill the disk.
source: https://github.com/dCache/dcache/issues/2442
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {znodes: $remove, ephemerals: $remove, zxid: '0x300010000'}
  files:
  - name: prod/zk/node1
    purge_interval_h: 0
    folders:
    - {path: /zk, mount: /, used_bytes: 48318382080, available_bytes: 5368709120, held_bytes: 40802189312}
checks:
  ZK_AUTOPURGE:
    severity: warning
    objects: [node1]
    causes: [zk.autopurge]
  ZK_DATA_DISK:
    severity: critical
    objects: [node1]
    causes: [zk.data_disk]
