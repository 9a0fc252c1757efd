description: A broker is up, but lacks the listener that bdops uses.
state: healthy
changes:
  brokers:
    3: {unlisted: true}
  topics:
  - name: orders
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2, 4]
      isr: [1, 2, 4]
    - id: 1
      replicas: [4, 2, 3]
      isr: [4, 2, 3]
      led_unseen: true
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_BROKER_MISSING:
    severity: warning
    objects: [prod/kafka/node4]
    causes: [kafka.broker_missing]
  KAFKA_SERVER_UNREACHABLE:
    severity: ok
    objects: []
    causes: []
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node4: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node3 prod/kafka/node4: [refuse, KAFKA_MIN_ISR]
