description: A leader rejects all its followers.
source: https://github.com/apache/kafka/pull/14553
state: healthy
changes:
  cluster: moved
  expected:
    0: {name: moved/kafka/node3003, host: node3003, node_id: 3003}
    1: {name: moved/kafka/node4001, host: node4001, node_id: 4001}
    2: {roles: $remove, name: moved/kafka/node5002, host: node5002, node_id: 5002}
    3:
      name: moved/kafka/node6001
      host: node6001
      node_id: 6001
      roles: [broker, controller]
  servers:
  - {name: moved/kafka/node3003}
  - {name: moved/kafka/node4001}
  - {name: moved/kafka/node5002}
  - {name: moved/kafka/node6001}
  brokers:
  - {id: 5002}
  - {id: 3003}
  - {id: 4001}
  - {id: 6001}
  quorum:
    leader_id: 3003
    voters:
      0: {id: 3003, lag_ms: 0}
      1: {id: 4001}
      2: {id: 6001}
    observers:
      0: {id: 5002}
    high_watermark: 90000
  topics:
  - name: foo
    partitions:
    - id: 0
      leader: 3003
      replicas: [3003, 4001, 6001]
      isr: [3003, 4001, 6001]
    - id: 1
      leader: 5002
      replicas: [5002, 3003, 4001]
      isr: [5002]
    - id: 2
      leader: 4001
      replicas: [4001, 5002, 3003]
      isr: [4001, 5002, 3003]
    - id: 3
      leader: 6001
      replicas: [6001, 5002, 4001]
      isr: [6001, 5002, 4001]
  topic_configs:
    t: $remove
    foo: {unclean.leader.election.enable: 'false', min.insync.replicas: '1'}
  broker_configs:
    '': {}
    '5002': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '3003': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '4001': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '6001': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 5002
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {foo-1: 1073741824, foo-2: 1073741824, foo-3: 1073741824}
  - broker: 3003
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {foo-0: 1073741824, foo-1: 1073741824, foo-2: 1073741824}
  - broker: 4001
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 103079215104
    replicas: {foo-0: 1073741824, foo-1: 1073741824, foo-2: 1073741824, foo-3: 1073741824}
  - broker: 6001
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {foo-0: 1073741824, foo-3: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [foo-1]
    causes: [kafka.partitions.isolated_leader]
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [foo-1]
    causes: [kafka.partitions.isolated_leader]
gate:
  moved/kafka/node3003: [ok]
  moved/kafka/node4001: [ok]
  moved/kafka/node5002: [wait, KAFKA_LAST_IN_SYNC]
  moved/kafka/node6001: [ok]
  moved/kafka/node3003 moved/kafka/node4001: [refuse, KAFKA_QUORUM]
  moved/kafka/node5002 moved/kafka/node6001: [wait, KAFKA_LAST_IN_SYNC]
