# The copies that are left must be ones that can be read: of each row the one on the dead broker goes, even where it comes first.
state:
  brokers: {1: {rack: r1, live: false}, 2: r1, 3: r2, 4: r2}
  topics:
    a: {rows: [[1, 2, 3], [3, 1, 2], [4, 2, 1]], leaders: [2, 3, 4], size_bytes: 10}
arguments: [set-replication, 2, --topic, a]
expected: {moved_replicas: 0, leader_changes: 0, after: {a-0: [2, 3], a-1: [3, 2], a-2: [4, 2]}}
