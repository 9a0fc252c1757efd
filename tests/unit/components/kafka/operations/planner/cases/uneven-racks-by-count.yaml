# RF 3 over racks of 2, 1 and 1 brokers: a rack holds one copy of each, so the small racks hold 6 each, the large one 3 + 3.
state:
  brokers: {1: r1, 2: r1, 3: r2, 4: r3}
  topics:
    a: {rows: [[1, 3, 4]], times: 6, size_bytes: [6, 1, 5, 2, 4, 3]}
arguments: [rebalance, --balance, count]
expected: {moved_replicas: 3, moved_bytes: 6, lower_bound: 6, gap: 0, optimal: true, imbalance_after: 0}
