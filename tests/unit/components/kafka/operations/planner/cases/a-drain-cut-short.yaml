# A budget too small for the drain itself: the small ones first.
state:
  brokers: {1: null, 2: null, 3: null}
  topics:
    a: {rows: [[1], [1], [1], [1]], size_bytes: [40, 10, 30, 20]}
arguments: [drain, 1, --max-move, 60]
expected: {moved_replicas: 3, moved_bytes: 60, optimal: false, said: "3 of the 4 partitions that must change"}
