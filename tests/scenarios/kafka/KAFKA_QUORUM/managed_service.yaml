description: Checks do not apply to what a managed service never reports.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  cluster: old
  taken_at: '2027-01-10T02:43:30.838786Z'
  unread: {topic_configs: 'the server does not know DescribeConfigs in a version that bdops speaks (old/kafka/kafka-1
      at 127.0.0.1:45959)', quorum: the service does not tell who its controllers are, reassignments: 'the server does
      not know ListPartitionReassignments in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)', broker_configs/old/kafka/kafka-1: 'the
      server does not know DescribeConfigs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)', broker_configs: 'the
      server does not know DescribeConfigs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)', log_dirs/old/kafka/kafka-1: 'the
      server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)', log_dirs: 'the
      server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)', reassignment_samples: 'the
      server does not know ListPartitionReassignments in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)',
    largest_logs: 'the server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:45959)'}
  kept_back: [broker_configs, largest_logs, log_dirs, quorum, reassignment_samples, reassignments, terms, topic_configs,
    volumes]
  expected:
  - {name: old/kafka/kafka-1, host: kafka-1, node_id: 1, address: 127.0.0.1, port: 45959}
  servers:
  - {name: old/kafka/kafka-1, release: '1.0'}
  brokers:
  - {id: 1, host: hub, port: 9093}
  terms: []
  topics:
    0:
      name: orders
      partitions:
        0:
          replicas: [1]
          isr: [1]
        1:
          leader: 1
          replicas: [1]
          isr: [1]
  groups:
  - {name: app, state: Unknown, coordinator: 1, protocol: consumer}
  group_samples:
  - at: '2027-01-10T02:43:30.935642Z'
    offsets:
      app:
        orders-0: [6885, 6885]
    uncommitted:
      app: {orders-1: 7}
checks: {KAFKA_QUORUM: null, KAFKA_LOG_DIR_OFFLINE: null, KAFKA_RF_LOW: null, KAFKA_UNDER_MIN_ISR: null, KAFKA_OFFSETS_TOPIC: null,
  KAFKA_LOG_LEFT: null}
