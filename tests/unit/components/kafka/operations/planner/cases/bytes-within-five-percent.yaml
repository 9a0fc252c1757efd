# 120 replicas on two of four brokers; the even share is 300, so that at least 2 x 285 bytes have to move.
state:
  brokers: {1: null, 2: null, 3: null, 4: null}
  topics:
    a: {rows: [[1], [2]], times: 60, size_bytes: 10}
arguments: [rebalance, --balance, bytes, --tolerance, 5%]
expected: {lower_bound: 570, at_most: {moved_bytes: 580, imbalance_after: 0.05}}
