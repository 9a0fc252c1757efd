description: Five voters share the request limit.
source: https://github.com/ClickHouse/ClickHouse/issues/64902
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:06.964643Z'
  expected:
    0: {client_port: 42717}
    1: {client_port: 41751}
    2: {client_port: 45541}
    3: {name: meta/zk/node4, host: node4, address: 127.0.0.1, client_port: 34015, myid: 4}
    4: {name: meta/zk/node5, host: node5, address: 127.0.0.1, client_port: 46371, myid: 5}
  servers:
    0:
      mode: leader
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      synced_followers: 4
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
    1:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      outstanding_requests: 200
    2:
      synced_followers: $remove
      synced_non_voters: $remove
      synced_observers: $remove
      pending_syncs: $remove
      mode: follower
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      outstanding_requests: 200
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
      - {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      config_version: '0'
      weighted: false
      requests_received: 5000
      outstanding_requests: 200
      connections: 9
      latency_avg_ms: 0.4
      latency_max_ms: 12.0
      open_files: 70
      max_open_files: 65536
      znodes: 500
      watches: 30
      data_size_bytes: 90000
    4:
      name: meta/zk/node5
      serving: true
      closed: [admin]
      mode: follower
      read_only: false
      version: 3.8.4
      myid: 5
      zxid: '0x300000007'
      members:
      - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
      - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
      - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
      - {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
      - {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      config_version: '0'
      weighted: false
      requests_received: 5000
      outstanding_requests: 200
      connections: 9
      latency_avg_ms: 0.4
      latency_max_ms: 12.0
      open_files: 70
      max_open_files: 65536
      znodes: 500
      watches: 30
      data_size_bytes: 90000
checks:
  ZK_OUTSTANDING_REQUESTS:
    severity: warning
    objects: [node2, node3, node4, node5]
    causes: [zk.outstanding_requests]
