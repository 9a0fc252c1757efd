description: The only broker of a rack rightly holds more.
source: https://github.com/apache/kafka/pull/1894
state: healthy
changes:
  cluster: seven
  expected:
    0: {name: seven/kafka/node0, host: node0, node_id: 0, rack: rack0}
    1: {name: seven/kafka/node1, host: node1, node_id: 1, rack: rack0}
    2: {name: seven/kafka/node2, host: node2, node_id: 2, rack: rack0}
    3: {name: seven/kafka/node3, host: node3, node_id: 3, rack: rack1}
    4: {name: seven/kafka/node4, host: node4, node_id: 4, rack: rack1}
    5: {name: seven/kafka/node5, host: node5, node_id: 5, rack: rack1}
    6: {name: seven/kafka/node6, host: node6, node_id: 6, rack: rack2}
  servers:
  - {name: seven/kafka/node0}
  - {name: seven/kafka/node1}
  - {name: seven/kafka/node2}
  - {name: seven/kafka/node3}
  - {name: seven/kafka/node4}
  - {name: seven/kafka/node5}
  - {name: seven/kafka/node6}
  brokers:
  - {id: 0, rack: rack0}
  - {id: 1, rack: rack0}
  - {id: 2, rack: rack0}
  - {id: 3, rack: rack1}
  - {id: 4, rack: rack1}
  - {id: 5, rack: rack1}
  - {id: 6, rack: rack2}
  quorum:
    leader_id: 0
    voters:
      0: {id: 0, lag_ms: 0}
      1: {id: 1}
      2: {id: 2}
    observers:
      0: {id: 3}
      1: {id: 4, lag: 0, lag_ms: 100}
      2: {id: 5, lag: 0, lag_ms: 100}
      3: {id: 6, lag: 0, lag_ms: 100}
    high_watermark: 90000
  topics:
    0:
      partitions:
      - id: 0
        leader: 0
        replicas: [0, 3, 6]
        isr: [0, 3, 6]
      - id: 1
        leader: 4
        replicas: [4, 6, 1]
        isr: [4, 6, 1]
      - id: 2
        leader: 6
        replicas: [6, 2, 5]
        isr: [6, 2, 5]
      - id: 3
        leader: 0
        replicas: [0, 4, 6]
        isr: [0, 4, 6]
      - id: 4
        leader: 5
        replicas: [5, 6, 1]
        isr: [5, 6, 1]
      - id: 5
        leader: 6
        replicas: [6, 2, 3]
        isr: [6, 2, 3]
      - id: 6
        leader: 0
        replicas: [0, 5, 6]
        isr: [0, 5, 6]
      - id: 7
        leader: 3
        replicas: [3, 6, 1]
        isr: [3, 6, 1]
      - id: 8
        leader: 6
        replicas: [6, 2, 4]
        isr: [6, 2, 4]
      - id: 9
        leader: 0
        replicas: [0, 3, 4]
        isr: [0, 3, 4]
  topic_configs:
    t: {unclean.leader.election.enable: 'false'}
  broker_configs:
    '': {}
    '0': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '3': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '4': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '5': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '6': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 0
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-0: 1073741824, t-3: 1073741824, t-6: 1073741824, t-9: 1073741824}
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {t-1: 1073741824, t-4: 1073741824, t-7: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {t-2: 1073741824, t-5: 1073741824, t-8: 1073741824}
  - broker: 3
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-0: 1073741824, t-5: 1073741824, t-7: 1073741824, t-9: 1073741824}
  - broker: 4
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-1: 1073741824, t-3: 1073741824, t-8: 1073741824, t-9: 1073741824}
  - broker: 5
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {t-2: 1073741824, t-4: 1073741824, t-6: 1073741824}
  - broker: 6
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 97710505984
    replicas: {t-0: 1073741824, t-1: 1073741824, t-2: 1073741824, t-3: 1073741824, t-4: 1073741824, t-5: 1073741824, t-6: 1073741824,
      t-7: 1073741824, t-8: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_DISK_SKEW:
    severity: ok
    objects: []
    causes: []
  KAFKA_REPLICA_SKEW:
    severity: ok
    objects: []
    causes: []
