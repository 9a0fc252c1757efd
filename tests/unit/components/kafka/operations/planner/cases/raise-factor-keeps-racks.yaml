# One more copy of each partition of two topics, each in the rack that has none; the third topic stays as it is.
state:
  brokers: {1: r1, 2: r1, 3: r2, 4: r2, 5: r3, 6: r3}
  topics:
    a-1: {rows: [[1, 3], [3, 5], [5, 1]], size_bytes: [10, 20, 30]}
    a-2: {rows: [[2, 4]], size_bytes: 40}
    z: {rows: [[1, 2]], size_bytes: 1000}
arguments: [set-replication, 3, --topic, "a-*"]
expected: {moved_replicas: 4, moved_bytes: 100, lower_bound: 100, gap: 0, optimal: true, leader_changes: 0}
