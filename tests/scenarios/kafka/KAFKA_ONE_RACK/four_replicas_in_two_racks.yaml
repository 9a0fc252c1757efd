description: Four replicas are spread over two racks.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/889
state: healthy
changes:
  cluster: two
  expected:
    0: {name: two/kafka/node1, rack: A}
    1: {name: two/kafka/node2, rack: A}
    2: {name: two/kafka/node3, rack: B}
    3: {name: two/kafka/node4, rack: B}
  servers:
  - {name: two/kafka/node1}
  - {name: two/kafka/node2}
  - {name: two/kafka/node3}
  - {name: two/kafka/node4}
  brokers:
    0: {rack: A}
    1: {rack: A}
    2: {rack: B}
    3: {rack: B}
  quorum:
    voters:
      0: {lag_ms: 0}
    high_watermark: 90000
  topics:
    0:
      partitions:
        0:
          replicas: {3: 4}
          isr: {3: 4}
        1:
          leader: 2
          replicas: [2, 3, 4, 1]
          isr: [2, 3, 4, 1]
        2:
          id: 2
          leader: 3
          replicas: [3, 4, 1, 2]
          isr: [3, 4, 1, 2]
        3:
          id: 3
          leader: 4
          replicas: [4, 1, 2, 3]
          isr: [4, 1, 2, 3]
  topic_configs:
    t: {unclean.leader.election.enable: 'false'}
  broker_configs:
    '': {}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '3': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '4': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-0: 1073741824, t-1: 1073741824, t-2: 1073741824, t-3: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-0: 1073741824, t-1: 1073741824, t-2: 1073741824, t-3: 1073741824}
  - broker: 3
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-0: 1073741824, t-1: 1073741824, t-2: 1073741824, t-3: 1073741824}
  - broker: 4
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {t-0: 1073741824, t-1: 1073741824, t-2: 1073741824, t-3: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_ONE_RACK:
    severity: ok
    objects: []
    causes: []
