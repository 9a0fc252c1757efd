description: A server came back with less data.
source: https://github.com/pravega/zookeeper-operator/issues/577
state: healthy_2
changes:
  snapshot_marks: $remove
  cluster: operator
  expected:
    0: {name: operator/zk/node1}
    1: {name: operator/zk/node2}
    2: {name: operator/zk/node3}
  servers:
    0: {synced_followers: $remove, synced_observers: $remove, pending_syncs: $remove, name: operator/zk/node1, mode: follower,
      peer_state: following - broadcast, version: 3.7.1, leader_id: 3, zxid: '0x300010000', requests_received: 90000,
      outstanding_requests: 0, latency_avg_ms: 0.6, latency_max_ms: 30.0, open_files: 90, max_open_files: 65536, znodes: 5,
      watches: 300, data_size_bytes: 44}
    1: {name: operator/zk/node2, version: 3.7.1, leader_id: 3, requests_received: 90000, outstanding_requests: 0, latency_avg_ms: 0.6,
      latency_max_ms: 30.0, open_files: 90, max_open_files: 65536, znodes: 7, ephemerals: 0, watches: 300, data_size_bytes: 120}
    2: {name: operator/zk/node3, mode: leader, peer_state: leading - broadcast, version: 3.7.1, leader_id: 3, synced_followers: 2,
      synced_observers: 0, pending_syncs: 0, requests_received: 90000, outstanding_requests: 0, latency_avg_ms: 0.6, latency_max_ms: 30.0,
      open_files: 90, max_open_files: 65536, znodes: 7, ephemerals: 0, watches: 300, data_size_bytes: 120}
checks:
  ZK_DATA_DIFFERS:
    severity: warning
    objects: [node1]
    causes: [zk.data_differs]
gate:
  operator/zk/node1: [ok]
  operator/zk/node2: [refuse, ZK_DATA_DIFFERS]
  operator/zk/node3: [refuse, ZK_DATA_DIFFERS]
  operator/zk/node1 operator/zk/node2: [refuse, ZK_DATA_DIFFERS, ZK_QUORUM]
  operator/zk/node2 operator/zk/node3: [refuse, ZK_DATA_DIFFERS, ZK_QUORUM]
