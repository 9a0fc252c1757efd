# "Big" with its three zones kept: still 6, as each zone has one of the empty brokers.
state:
  brokers: {1: zone1, 2: zone2, 3: zone3, 4: zone1, 5: zone2, 6: zone3, 7: zone1, 8: zone2, 9: zone3, 10: zone1, 11: zone2, 12: zone3}
  topics:
    t: {rows: [[1, 2, 3], [4, 5, 6], [7, 8, 9]], times: 3}
arguments: [rebalance, --balance, count]
expected: {moved_replicas: 6, gap: 0, optimal: true, spread: 1}
