# A dead broker gets nothing and, not being drained, loses nothing.
state:
  brokers: {1: null, 2: null, 3: null, 4: {live: false}}
  topics:
    a: {rows: [[1, 4], [2, 4], [1, 2], [1, 2], [1, 2]], size_bytes: 1}
arguments: [rebalance, --balance, count]
expected: {moved_replicas: 2, gap: 0, optimal: true, spread: 1}
