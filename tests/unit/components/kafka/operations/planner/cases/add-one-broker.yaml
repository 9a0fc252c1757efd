# A new empty broker gets its share of 5 of 20 replicas, and nothing else moves.
state:
  brokers: {1: null, 2: null, 3: null}
  topics:
    a: {rows: [[1, 2], [2, 3], [3, 1], [1, 3], [2, 1]], times: 2}
arguments: [add, 4, --balance, count]
expected: {moved_replicas: 5, gap: 0, optimal: true, spread: 0}
