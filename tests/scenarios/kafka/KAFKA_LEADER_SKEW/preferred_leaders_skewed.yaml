description: The preferred leaders themselves are unbalanced.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  topics:
    0:
      partitions:
      - id: 0
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 1
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 2
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 3
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 4
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 5
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 6
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 7
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 8
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 9
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 10
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 11
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 12
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 13
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 14
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 15
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 16
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 17
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 18
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 19
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2, 3]
      - id: 20
        leader: 2
        replicas: [2, 3, 1]
        isr: [2, 3, 1]
      - id: 21
        leader: 2
        replicas: [2, 3, 1]
        isr: [2, 3, 1]
      - id: 22
        leader: 2
        replicas: [2, 3, 1]
        isr: [2, 3, 1]
      - id: 23
        leader: 2
        replicas: [2, 3, 1]
        isr: [2, 3, 1]
      - id: 24
        leader: 2
        replicas: [2, 3, 1]
        isr: [2, 3, 1]
      - id: 25
        leader: 3
        replicas: [3, 1, 2]
        isr: [3, 1, 2]
      - id: 26
        leader: 3
        replicas: [3, 1, 2]
        isr: [3, 1, 2]
      - id: 27
        leader: 3
        replicas: [3, 1, 2]
        isr: [3, 1, 2]
      - id: 28
        leader: 3
        replicas: [3, 1, 2]
        isr: [3, 1, 2]
      - id: 29
        leader: 3
        replicas: [3, 1, 2]
        isr: [3, 1, 2]
checks:
  KAFKA_LEADER_SKEW:
    severity: warning
    objects: [broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.balance.preferred_leaders_skewed]
