description: Offsets expire after one day, as before Kafka 2.0.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  topics:
  - name: tracks
    partitions:
    - id: 0
      leader: 2
      replicas: [2, 3]
      isr: [2, 3]
  - name: __consumer_offsets
    partitions:
    - id: 0
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 1
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 2
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 3
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 4
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 5
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 6
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 7
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 8
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 9
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 10
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 11
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 12
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 13
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 14
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 15
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 16
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 17
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 18
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 19
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 20
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 21
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 22
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 23
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 24
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 25
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 26
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 27
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 28
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 29
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 30
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 31
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 32
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 33
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 34
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 35
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 36
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 37
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 38
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 39
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 40
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 41
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 42
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 43
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 44
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 45
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 46
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 47
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 48
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 49
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
  broker_configs:
    '1': {offsets.retention.minutes: '1440'}
    '': {}
checks:
  KAFKA_OFFSETS_TOPIC:
    severity: ok
    objects: []
    causes: [kafka.internal_topic.offset_retention_below_default]
