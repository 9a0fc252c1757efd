# The replicas of a dead broker are copied from the live ones.
state:
  brokers: {1: null, 2: null, 3: null, 4: {live: false}}
  topics:
    a: {rows: [[1, 4], [4, 2], [1, 2]], leaders: [1, 2, 1], size_bytes: [10, 20, 5]}
arguments: [drain, 4]
expected: {moved_replicas: 2, moved_bytes: 30, gap: 0, optimal: true, leader_changes: 0}
