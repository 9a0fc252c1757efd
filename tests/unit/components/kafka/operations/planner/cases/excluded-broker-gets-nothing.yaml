state:
  brokers: {1: null, 2: null, 3: null, 4: null}
  topics:
    a: {rows: [[1, 2], [1, 2], [1, 2]], size_bytes: 1}
arguments: [rebalance, --balance, count, --exclude-broker, 4]
expected: {moved_replicas: 2, gap: 0, optimal: true}
