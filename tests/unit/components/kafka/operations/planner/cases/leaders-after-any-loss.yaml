# Leaders are even already; with --survive-loss the second places are ordered, and no leader changes.
state:
  brokers: {1: null, 2: null, 3: null, 4: null}
  topics:
    a: {rows: [[1, 2, 3], [1, 2, 4], [1, 2, 3], [2, 3, 4], [2, 3, 1], [2, 3, 4], [3, 4, 1], [3, 4, 2], [3, 4, 1], [4, 1, 2], [4, 1, 3], [4, 1, 2]], size_bytes: 1}
arguments: [leaders, balance, --survive-loss]
expected: {moved_replicas: 0, leader_changes: 0}
