description: Without a controller, the partitions' health is unknown.
source: https://github.com/apache/kafka/pull/7988
state: healthy
changes:
  expected:
    3: $remove
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {leader_id: $remove, voters: $remove, observers: $remove, epoch: $remove, high_watermark: $remove, by_zookeeper: true}
  topics:
    0:
      name: orders
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
        2:
          id: 2
          leader: 3
          replicas: [3, 1, 2]
          isr: [3, 1, 2]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_QUORUM:
    severity: critical
    objects: [controller]
    causes: [kafka.quorum.no_zookeeper_controller]
  KAFKA_UNDER_REPLICATED:
    severity: unknown
    objects: []
    causes: [kafka.partitions.no_controller]
  KAFKA_VOTER_LAG:
    severity: ok
    objects: []
    causes: []
gate:
  prod/kafka/node1: [wait, KAFKA_NO_CONTROLLER]
  prod/kafka/node2: [wait, KAFKA_NO_CONTROLLER]
  prod/kafka/node3: [wait, KAFKA_NO_CONTROLLER]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_NO_CONTROLLER]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_NO_CONTROLLER]
