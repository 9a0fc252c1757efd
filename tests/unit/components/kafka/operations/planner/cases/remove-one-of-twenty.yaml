# One of 20 brokers is removed; every broker holds one replica. kafka-reassign-partitions --generate moves 20.
state:
  brokers: {1: null, 2: null, 3: null, 4: null, 5: null, 6: null, 7: null, 8: null, 9: null, 10: null, 11: null, 12: null, 13: null, 14: null, 15: null, 16: null, 17: null, 18: null, 19: null, 20: null}
  topics:
    t: [[1, 2], [3, 4], [5, 6], [7, 8], [9, 10], [11, 12], [13, 14], [15, 16], [17, 18], [19, 20]]
arguments: [drain, 20]
expected: {moved_replicas: 1, lower_bound_replicas: 1, gap: 0, optimal: true, leader_changes: 0}
