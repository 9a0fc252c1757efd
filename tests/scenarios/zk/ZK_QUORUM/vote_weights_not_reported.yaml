description: The vote weights are not reported.
state: healthy
changes:
  files: $remove
  cluster: prod
  taken_at: '2026-12-17T16:13:40.992322Z'
  expected:
  - {name: prod/zk/node1, host: node1, address: 127.219.1.1}
  - {name: prod/zk/node2, host: node2, address: 127.219.2.1}
  - {name: prod/zk/node3, host: node3, address: 127.219.3.1}
  servers:
    0:
      closed: $remove
      name: prod/zk/node1
      peer_state: following - broadcast
      version: 3.9.5
      uptime_s: 3.886
      leader_id: 2
      zxid: '0x300000001'
      members:
        0: {client: '127.219.1.1:2181'}
        1: {client: '127.219.2.1:2181'}
        2: {client: '127.219.3.1:2181'}
      weighted: true
      requests_received: 0
      connections: 0
      latency_avg_ms: 0.0
      latency_max_ms: 0.0
      read_latency_p99_ms: 0.0
      update_latency_p99_ms: 0.0
      open_files: 56
      max_open_files: 20000
      znodes: 2289
      ephemerals: 0
      watches: 0
      data_size_bytes: 330691
    1:
      closed: $remove
      name: prod/zk/node2
      mode: leader
      peer_state: leading - broadcast
      version: 3.9.5
      uptime_s: 2.373
      leader_id: 2
      zxid: '0x500000000'
      members:
        0: {client: '127.219.1.1:2181'}
        1: {client: '127.219.2.1:2181'}
        2: {client: '127.219.3.1:2181'}
      weighted: true
      synced_followers: 2
      synced_observers: 0
      pending_syncs: 0
      requests_received: 0
      connections: 0
      latency_avg_ms: 0.0
      latency_max_ms: 0.0
      read_latency_p99_ms: 0.0
      update_latency_p99_ms: 0.0
      open_files: 59
      max_open_files: 20000
      znodes: 2289
      ephemerals: 0
      watches: 0
      data_size_bytes: 330644
    2:
      closed: $remove
      synced_followers: $remove
      synced_non_voters: $remove
      synced_observers: $remove
      pending_syncs: $remove
      name: prod/zk/node3
      mode: follower
      peer_state: following - broadcast
      version: 3.9.5
      uptime_s: 2.378
      leader_id: 2
      zxid: '0x300000001'
      members:
        0: {client: '127.219.1.1:2181'}
        1: {client: '127.219.2.1:2181'}
        2: {client: '127.219.3.1:2181'}
      weighted: true
      requests_received: 0
      connections: 0
      latency_avg_ms: 0.0
      latency_max_ms: 0.0
      read_latency_p99_ms: 0.0
      update_latency_p99_ms: 0.0
      open_files: 57
      max_open_files: 20000
      znodes: 2289
      ephemerals: 0
      watches: 0
      data_size_bytes: 330691
  backups: {}
checks:
  ZK_QUORUM:
    severity: unknown
    objects: []
    causes: [zk.quorum.weights_unknown]
gate:
  prod/zk/node1: [unknown, ZK_WEIGHTED]
  prod/zk/node2: [unknown, ZK_WEIGHTED]
  prod/zk/node3: [unknown, ZK_WEIGHTED]
  prod/zk/node1 prod/zk/node2: [unknown, ZK_QUORUM, ZK_WEIGHTED]
  prod/zk/node2 prod/zk/node3: [unknown, ZK_QUORUM, ZK_WEIGHTED]
