description: Leaders have not returned after a restart.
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
  - name: orders
    partitions:
    - id: 0
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 1
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 2
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 3
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 4
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 5
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 6
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 7
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 8
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 9
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 10
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 11
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 12
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 13
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 14
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 15
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 16
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 17
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 18
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 19
      leader: 2
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
checks:
  KAFKA_LEADER_SKEW:
    severity: warning
    objects: [broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.leader_skew]
  KAFKA_OFF_PREFERRED:
    severity: warning
    objects: [orders-0, orders-1, orders-10, orders-11, orders-12, orders-13, orders-14, orders-15, orders-16, orders-17,
      orders-18, orders-19, orders-2, orders-3, orders-4, orders-5, orders-6, orders-7, orders-8, orders-9]
    causes: [kafka.off_preferred]
