description: No stop is allowed while the controllers are unknown.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  cluster: old
  taken_at: '2027-01-10T02:43:31.038164Z'
  unread: {topic_configs: 'the server does not know DescribeConfigs in a version that bdops speaks (old/kafka/kafka-1
      at 127.0.0.1:41615)', quorum: the service does not tell who its controllers are, broker_configs/old/kafka/kafka-1: 'the
      server does not know DescribeConfigs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:41615)', broker_configs: 'the
      server does not know DescribeConfigs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:41615)', log_dirs/old/kafka/kafka-1: 'the
      server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:41615)', log_dirs: 'the
      server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:41615)', reassignment_samples: 'the
      server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:41615)', largest_logs: 'the
      server does not know DescribeLogDirs in a version that bdops speaks (old/kafka/kafka-1 at 127.0.0.1:41615)'}
  kept_back: [broker_configs, largest_logs, log_dirs, quorum, reassignment_samples, terms, topic_configs, volumes]
  expected:
  - {name: old/kafka/kafka-1, host: kafka-1, node_id: 1, address: 127.0.0.1, port: 41615}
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
  - at: '2027-01-10T02:43:31.062790Z'
    offsets:
      app:
        orders-0: [6885, 6885]
    uncommitted:
      app: {orders-1: 7}
gate:
  old/kafka/kafka-1: [unknown, KAFKA_SINGLE_REPLICA, KAFKA_UNREAD]
