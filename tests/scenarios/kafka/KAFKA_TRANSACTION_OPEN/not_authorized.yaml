description: A transaction that the user may not describe is not hanging.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  unread: {transactions/broker 1: transactions may be hidden from us; the user lacks Describe on all transactional ids,
    reassignment_samples: not read}
  expected:
    2: $remove
    3: $remove
    1: {roles: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [1, 2]
          isr: [1, 2]
    1:
      name: __transaction_state
      partitions:
      - id: 0
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
  topic_configs: {}
  group_samples:
  - at: '2027-01-10T02:43:24.054184Z'
    offsets:
      etl:
        t-0: [100, 9000]
    starts: {t-0: 0}
    stable: {t-0: 100}
checks:
  KAFKA_TRANSACTION_OPEN:
    severity: unknown
    objects: [broker 1]
    causes: [check.query_failed]
