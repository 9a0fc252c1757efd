# topicctl's test of its frequency rebalancer, "Big": 12 brokers, 3 of them empty. It moves 17 replicas and ends with a
# spread of 2 (segmentio/topicctl, pkg/apply/rebalancers/frequency_test.go).
state:
  brokers: {1: null, 2: null, 3: null, 4: null, 5: null, 6: null, 7: null, 8: null, 9: null, 10: null, 11: null, 12: null}
  topics:
    t: {rows: [[1, 2, 3], [4, 5, 6], [7, 8, 9]], times: 3}
arguments: [rebalance, --balance, count]
expected: {moved_replicas: 6, lower_bound_replicas: 6, gap: 0, optimal: true, spread: 1}
