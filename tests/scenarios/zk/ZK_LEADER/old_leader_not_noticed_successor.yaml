description: An old leader has not noticed its successor.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:36:59.627695Z'
  expected:
    0: {client_port: 34067}
    1: {client_port: 37623}
    2: {client_port: 44851}
    3: {name: meta/zk/node4, host: node4, address: 127.0.0.1, client_port: 38971, myid: 4}
  servers:
    0: {mode: leader, synced_followers: 2, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
    1:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
    2:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
    3:
      name: meta/zk/node4
      serving: true
      closed: [admin]
      mode: follower
      read_only: false
      version: 3.8.4
      myid: 4
      zxid: '0x300000007'
      members:
      - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
      - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
      - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
      - {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
      config_version: '0'
      weighted: false
      requests_received: 5000
      outstanding_requests: 0
      connections: 9
      latency_avg_ms: 0.4
      latency_max_ms: 12.0
      open_files: 70
      max_open_files: 65536
      znodes: 500
      watches: 30
      data_size_bytes: 90000
checks:
  ZK_LEADER:
    severity: critical
    objects: [node1, node3]
    causes: [zk.leader]
gate:
  meta/zk/node1: [wait, ZK_LEADER]
  meta/zk/node2: [wait, ZK_LEADER]
  meta/zk/node3: [wait, ZK_LEADER]
  meta/zk/node4: [wait, ZK_LEADER]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LEADER, ZK_QUORUM]
  meta/zk/node3 meta/zk/node4: [wait, ZK_LEADER]
