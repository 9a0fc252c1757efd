description: An observer is configured as a voter.
source: https://github.com/deric/puppet-zookeeper/pull/19
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:36:59.924643Z'
  expected:
    0: {client_port: 43757}
    1: {client_port: 34927}
    2: {client_port: 46861}
    3: {name: meta/zk/node4, host: node4, address: 127.0.0.1, client_port: 42165, myid: 4, role: observer}
  servers:
    0:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
    1:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
    2:
      members:
        3: {id: 4, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
      synced_observers: 1
    3:
      name: meta/zk/node4
      serving: true
      closed: [admin]
      mode: observer
      read_only: false
      version: 3.8.4
      myid: 4
      zxid: '0x300000007'
      members:
      - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
      - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
      - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
      - {id: 4, role: observer, address: 'node4:2888:3888', client: '0.0.0.0:2181'}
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
  ZK_CONFIG:
    severity: critical
    objects: [node4]
    causes: [zk.config.observer_counted_as_voter]
