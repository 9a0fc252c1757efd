description: Two unrelated ensembles share an inventory.
source: https://github.com/ClickHouse/ClickHouse/issues/5161
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:36:59.725690Z'
  expected:
    0: {myid: $remove, client_port: 39669}
    1: {myid: $remove, client_port: 34675}
    2: {myid: $remove, client_port: 38409}
    3: {name: meta/zk/node4, host: node4, address: 127.0.0.1, client_port: 45427}
  servers:
    1: {mode: leader, synced_followers: 2, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
    2:
      synced_followers: $remove
      synced_non_voters: $remove
      synced_observers: $remove
      pending_syncs: $remove
      mode: follower
      myid: 1
      zxid: '0x900000001'
      members:
        0: {address: 'west1:2888:3888'}
        1: {address: 'west2:2888:3888'}
        2: {address: 'west3:2888:3888'}
      znodes: 90
    3:
      name: meta/zk/node4
      serving: true
      closed: [admin]
      mode: leader
      read_only: false
      version: 3.8.4
      myid: 3
      zxid: '0x900000001'
      members:
      - {id: 1, address: 'west1:2888:3888', client: '0.0.0.0:2181'}
      - {id: 2, address: 'west2:2888:3888', client: '0.0.0.0:2181'}
      - {id: 3, address: 'west3:2888:3888', client: '0.0.0.0:2181'}
      config_version: '0'
      weighted: false
      synced_followers: 2
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
      requests_received: 5000
      outstanding_requests: 0
      connections: 9
      latency_avg_ms: 0.4
      latency_max_ms: 12.0
      open_files: 70
      max_open_files: 65536
      znodes: 90
      watches: 30
      data_size_bytes: 90000
checks:
  ZK_LEADER:
    severity: critical
    objects: [node2, node4]
    causes: [zk.leader.unrelated_ensembles]
  ZK_QUORUM:
    severity: warning
    objects: [server.1]
    causes: [zk.leader.unrelated_ensembles]
  ZK_CONFIG:
    severity: critical
    objects: [node1, node2, node3, server.1]
    causes: [zk.leader.unrelated_ensembles]
