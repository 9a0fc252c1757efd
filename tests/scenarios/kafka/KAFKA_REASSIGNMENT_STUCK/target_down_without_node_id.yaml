description: A stopped target without node_id is not mistaken for a removed one.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  expected:
    3: $remove
    0: {node_id: $remove}
    1: {node_id: $remove}
    2: {node_id: $remove}
  brokers:
  - {id: 1, host: node1, port: 9092}
  - {id: 2, host: node2, port: 9092}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          isr: [1, 2]
  reassignments:
  - partition: t-0
    adding: [3]
    removing: [1]
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [t-0]
    causes: [kafka.reassignment_stuck]
