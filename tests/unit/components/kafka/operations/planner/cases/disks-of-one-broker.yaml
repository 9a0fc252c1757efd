# 60 of 80 bytes are in one directory: 20 have to move for an even share, and one of 20 does it.
state:
  brokers: {1: null, 2: null}
  log_dirs: [{broker: 1, path: /a}, {broker: 1, path: /b}, {broker: 2, path: /a}]
  topics:
    a: {rows: [[1], [1], [1], [1], [2]], size_bytes: [20, 25, 15, 20, 50], dirs: [0, 0, 0, 1, 2]}
arguments: [disks, --tolerance, 0%]
expected: {moved_replicas: 1, moved_bytes: 20, lower_bound: 20, gap: 0, optimal: true, imbalance_after: 0}
