# Of each row the copy can go that does not lead.
state:
  brokers: {1: r1, 2: r1, 3: r2, 4: r2}
  topics:
    a: {rows: [[1, 2, 3], [3, 4, 1], [2, 1, 4]], size_bytes: 10}
arguments: [set-replication, 2, --topic, a]
expected: {moved_replicas: 0, leader_changes: 0}
