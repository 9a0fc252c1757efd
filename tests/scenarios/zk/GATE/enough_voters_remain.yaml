description: Enough voters remain.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:30.955619Z'
  expected:
    0: {client_port: 33553}
    1: {client_port: 39033}
    2: {client_port: 37075}
    3: {name: meta/zk/node4, host: node4, address: 127.0.0.1, client_port: 42941, myid: 4}
    4: {name: meta/zk/node5, host: node5, address: 127.0.0.1, client_port: 34633, myid: 5}
  servers:
    0:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      ephemerals: 3
    1:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      ephemerals: 3
    2:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      synced_followers: 4
      ephemerals: 3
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
      outstanding_requests: 0
      connections: 9
      latency_avg_ms: 0.4
      latency_max_ms: 12.0
      open_files: 70
      max_open_files: 65536
      znodes: 500
      ephemerals: 3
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
      outstanding_requests: 0
      connections: 9
      latency_avg_ms: 0.4
      latency_max_ms: 12.0
      open_files: 70
      max_open_files: 65536
      znodes: 500
      ephemerals: 3
      watches: 30
      data_size_bytes: 90000
gate:
  meta/zk/node1: [ok]
  meta/zk/node2: [ok]
  meta/zk/node3: [ok]
  meta/zk/node4: [ok]
  meta/zk/node5: [ok]
  meta/zk/node1 meta/zk/node2: [ok]
  meta/zk/node4 meta/zk/node5: [ok]
