description: A second leader uses other ports.
source: https://www.besthub.dev/articles/how-to-diagnose-and-fix-a-dual-leader-zookeeper-cluster-7933ef3cebf5
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:25.595408Z'
  expected:
    0: {client_port: 41613}
    1: {client_port: 38293}
    2: {client_port: 38993}
    3: {name: meta/zk/node4, host: node4, address: 127.0.0.1, client_port: 37071, myid: 4}
    4: {name: meta/zk/node5, host: node5, address: 127.0.0.1, client_port: 46253, myid: 5}
  servers:
    0:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
    1:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
    2:
      synced_followers: $remove
      synced_non_voters: $remove
      synced_observers: $remove
      pending_syncs: $remove
      mode: follower
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
        4: {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
    3:
      name: meta/zk/node4
      serving: true
      closed: [admin]
      mode: leader
      read_only: false
      version: 3.8.4
      myid: 4
      zxid: '0x500000003'
      members:
      - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
      - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
      - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
      - {id: 4, address: 'node4:2889:3889', client: '0.0.0.0:2181'}
      - {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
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
      znodes: 300
      watches: 30
      data_size_bytes: 90000
    4:
      name: meta/zk/node5
      serving: true
      closed: [admin]
      mode: leader
      read_only: false
      version: 3.8.4
      myid: 5
      zxid: '0x500000007'
      members:
      - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
      - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
      - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
      - {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
      - {id: 5, address: 'node5:2888:3888', client: '0.0.0.0:2181'}
      config_version: '0'
      weighted: false
      synced_followers: 3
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
      znodes: 500
      watches: 30
      data_size_bytes: 90000
checks:
  ZK_LEADER:
    severity: critical
    objects: [node4, node5]
    causes: [zk.leader]
gate:
  meta/zk/node1: [refuse, ZK_CONFIG_DIFFERS, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2: [refuse, ZK_CONFIG_DIFFERS, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node3: [refuse, ZK_CONFIG_DIFFERS, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node4: [wait, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node5: [refuse, ZK_CONFIG_DIFFERS, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_CONFIG_DIFFERS, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node4 meta/zk/node5: [refuse, ZK_CONFIG_DIFFERS, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
