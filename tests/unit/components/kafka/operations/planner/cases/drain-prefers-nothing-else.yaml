# Racks of uneven size: the drained broker's rack has one other broker, which takes everything, as no rack may hold two.
state:
  brokers: {1: r1, 2: r1, 3: r2, 4: r2, 5: r2, 6: r3}
  topics:
    a: {rows: [[1, 3, 6], [4, 1, 6], [6, 2, 5], [1, 5, 6]], size_bytes: [5, 6, 7, 8]}
arguments: [drain, 1]
expected: {moved_replicas: 3, moved_bytes: 19, gap: 0, optimal: true, after: {a-0: [3, 2, 6]}}
