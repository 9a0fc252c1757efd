description: A partition of __consumer_offsets is on a dead broker.
source: https://github.com/confluentinc/librdkafka/issues/2136
state: healthy
changes:
  cluster: mcc
  unread: {broker_configs/mcc/kafka/node103: connection refused, log_dirs/mcc/kafka/node103: connection refused}
  expected:
    3: $remove
    0: {name: mcc/kafka/node103, host: node103, node_id: 103}
    1: {name: mcc/kafka/node145, host: node145, node_id: 145}
    2: {name: mcc/kafka/node147, host: node147, node_id: 147}
  servers:
  - {name: mcc/kafka/node103, error: connection refused, error_code: UNREACHABLE, refused: true}
  - {name: mcc/kafka/node145}
  - {name: mcc/kafka/node147}
  brokers:
  - {id: 103, fenced: true}
  - {id: 145}
  - {id: 147}
  quorum:
    observers: $remove
    leader_id: 145
    voters:
      0: {id: 103, lag: 5000, lag_ms: 600000}
      1: {id: 145, lag_ms: 0}
      2: {id: 147}
    high_watermark: 90000
  topics:
  - name: __consumer_offsets
    partitions:
    - id: 0
      replicas: [103]
      isr: [103]
      offline: [103]
    - id: 1
      leader: 145
      replicas: [145]
      isr: [145]
    - id: 2
      leader: 147
      replicas: [147]
      isr: [147]
    internal: true
  - name: MCC.OPERATION_CONTEXT
    partitions:
    - id: 0
      leader: 147
      replicas: [147, 103]
      isr: [147]
      offline: [103]
    - id: 1
      leader: 145
      replicas: [103, 145]
      isr: [145]
      offline: [103]
  topic_configs:
    t: $remove
    __consumer_offsets: {unclean.leader.election.enable: 'false', min.insync.replicas: '1'}
    MCC.OPERATION_CONTEXT: {unclean.leader.election.enable: 'false', min.insync.replicas: '1'}
  broker_configs:
    '': {}
    '145': {min.insync.replicas: '1', default.replication.factor: '1', unclean.leader.election.enable: 'false'}
    '147': {min.insync.replicas: '1', default.replication.factor: '1', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 145
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {__consumer_offsets-1: 1073741824, MCC.OPERATION_CONTEXT-1: 1073741824}
  - broker: 147
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {__consumer_offsets-2: 1073741824, MCC.OPERATION_CONTEXT-0: 1073741824}
  groups:
  - {name: other, state: Stable, coordinator: 145, protocol: consumer}
  group_samples: []
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [__consumer_offsets-0]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_empty]
  KAFKA_GROUP_STALLED:
    severity: unknown
    objects: [__consumer_offsets-0]
    causes: [kafka.group.offsets_partition_offline]
gate:
  mcc/kafka/node103: [ok]
  mcc/kafka/node145: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
  mcc/kafka/node147: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
  mcc/kafka/node103 mcc/kafka/node145: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
  mcc/kafka/node145 mcc/kafka/node147: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
