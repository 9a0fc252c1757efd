# Half of the budget that an even result needs. The plan notes what it does not achieve.
state:
  brokers: {1: null, 2: null, 3: null, 4: null}
  topics:
    a: {rows: [[1], [2]], times: 20, size_bytes: 10}
arguments: [rebalance, --balance, count, --max-moves, 10]
expected: {moved_replicas: 10, optimal: false, said: within the budget of 10 replicas}
