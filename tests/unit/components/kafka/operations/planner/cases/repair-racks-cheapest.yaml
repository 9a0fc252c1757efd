# Rows with two copies in a rack are repaired by moving one copy each; rows that are good stay.
state:
  brokers: {1: r1, 2: r1, 3: r2, 4: r2, 5: r3}
  topics:
    a: {rows: [[1, 2, 3], [1, 3, 5], [3, 4, 5]], size_bytes: [100, 1, 10]}
arguments: [rebalance, --balance, leaders, --tolerance, "500%", --repair-racks]
expected: {moved_replicas: 2, moved_bytes: 110, gap: 0, optimal: true}
