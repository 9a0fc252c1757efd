description: The only server with data must keep running.
source: https://github.com/bitnami/charts/issues/32542
state: healthy
changes:
  files: $remove
  cluster: zk
  taken_at: '2025-03-27T12:00:00Z'
  expected:
  - {name: zk/zk/zk-0, host: zk-0, address: 10.2.0.1, myid: 1}
  - {name: zk/zk/zk-1, host: zk-1, address: 10.2.0.2, myid: 2}
  - {name: zk/zk/zk-2, host: zk-2, address: 10.2.0.3, myid: 3}
  servers:
    0: {closed: $remove, members: $remove, config_version: $remove, name: zk/zk/zk-0, mode: standalone, version: 3.9.3,
      zxid: '0x2a41', connections: 12, latency_avg_ms: 1.0, latency_max_ms: 40.0, open_files: 100, znodes: 4000, ephemerals: 10,
      watches: 100, data_size_bytes: 2000000}
    1:
      closed: $remove
      name: zk/zk/zk-1
      peer_state: following - broadcast
      version: 3.9.3
      leader_id: 3
      zxid: '0x100000000'
      members:
        0: {address: '10.2.0.1:2888:3888', client: '10.2.0.1:2181'}
        1: {address: '10.2.0.2:2888:3888', client: '10.2.0.2:2181'}
        2: {address: '10.2.0.3:2888:3888', client: '10.2.0.3:2181'}
      connections: 12
      latency_avg_ms: 1.0
      latency_max_ms: 40.0
      open_files: 100
      znodes: 5
      ephemerals: 0
      watches: 0
      data_size_bytes: 44
    2:
      closed: $remove
      synced_non_voters: $remove
      name: zk/zk/zk-2
      peer_state: leading - broadcast
      version: 3.9.3
      leader_id: 3
      zxid: '0x100000000'
      members:
        0: {address: '10.2.0.1:2888:3888', client: '10.2.0.1:2181'}
        1: {address: '10.2.0.2:2888:3888', client: '10.2.0.2:2181'}
        2: {address: '10.2.0.3:2888:3888', client: '10.2.0.3:2181'}
      synced_followers: 1
      connections: 12
      latency_avg_ms: 1.0
      latency_max_ms: 40.0
      open_files: 100
      znodes: 5
      ephemerals: 0
      watches: 0
      data_size_bytes: 44
  backups: {}
gate:
  zk/zk/zk-0: [refuse, ZK_LEADER, ZK_RECOVERING]
  zk/zk/zk-1: [refuse, ZK_LEADER, ZK_QUORUM]
  zk/zk/zk-2: [refuse, ZK_LEADER, ZK_QUORUM]
  zk/zk/zk-0 zk/zk/zk-1: [refuse, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
  zk/zk/zk-1 zk/zk/zk-2: [refuse, ZK_LEADER, ZK_QUORUM]
