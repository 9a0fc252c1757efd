# Topics that are not named are not touched, though that leaves brokers uneven.
state:
  brokers: {1: null, 2: null, 3: null}
  topics:
    fixed: [[1, 2], [1, 2], [1, 2], [1, 2]]
    free: [[1, 2], [2, 1]]
arguments: [rebalance, --balance, count, --topic, free]
expected: {moved_replicas: 2, optimal: true}
