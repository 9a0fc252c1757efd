description: Replicas that a reassignment is adding are not missing.
state: healthy
changes:
  topics:
  - name: o
    partitions:
    - id: 0
      leader: 4
      replicas: [4, 2, 3, 1]
      isr: [4, 2, 3, 1]
    - id: 1
      leader: 4
      replicas: [4, 2, 3, 1]
      isr: [4, 2, 3, 1]
    - id: 2
      leader: 4
      replicas: [4, 2, 3, 1]
      isr: [4, 2, 3, 1]
    - id: 3
      leader: 1
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
  topic_configs:
    t: $remove
    o: {min.insync.replicas: '2'}
  reassignments:
  - partition: o-0
    adding: [4]
    removing: [1]
  - partition: o-1
    adding: [4]
    removing: [1]
  - partition: o-2
    adding: [4]
    removing: [1]
checks:
  KAFKA_AT_MIN_ISR:
    severity: ok
    objects: []
    causes: []
  KAFKA_UNDER_REPLICATED:
    severity: ok
    objects: []
    causes: []
