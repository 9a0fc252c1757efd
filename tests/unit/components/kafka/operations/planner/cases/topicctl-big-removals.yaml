# topicctl's "Big with removals": broker 1 leaves as well. It moves 19 replicas and ends with a spread of 2.
state:
  brokers: {1: null, 2: null, 3: null, 4: null, 5: null, 6: null, 7: null, 8: null, 9: null, 10: null, 11: null, 12: null}
  topics:
    t: {rows: [[1, 2, 3], [4, 5, 6], [7, 8, 9]], times: 3}
arguments: [drain, 1, --balance, count]
expected: {moved_replicas: 6, gap: 0, optimal: true, spread: 1}
