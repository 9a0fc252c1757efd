description: An overloaded ensemble blocks every stop.
source: https://www.elastic.co/blog/elastic-cloud-incident-report-feburary-4-2019
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {synced_followers: $remove, synced_observers: $remove, pending_syncs: $remove, znodes: $remove, ephemerals: $remove,
      mode: follower, peer_state: following - broadcast, uptime_s: 90000.0, leader_id: 2, zxid: '0x300010000', requests_received: 10000000,
      latency_avg_ms: 2500.0}
    1: {mode: leader, peer_state: leading - broadcast, uptime_s: 90000.0, leader_id: 2, synced_followers: 2, synced_observers: 0,
      pending_syncs: 0, requests_received: 10000000, latency_avg_ms: 2500.0}
    2: {uptime_s: 90000.0, leader_id: 2, requests_received: 10000000, latency_avg_ms: 2500.0}
gate:
  prod/zk/node1: [refuse, ZK_LATENCY]
  prod/zk/node2: [refuse, ZK_LATENCY]
  prod/zk/node3: [refuse, ZK_LATENCY]
  prod/zk/node1 prod/zk/node2: [refuse, ZK_LATENCY, ZK_QUORUM]
  prod/zk/node2 prod/zk/node3: [refuse, ZK_LATENCY, ZK_QUORUM]
