description: Progress is unknown without the log sizes.
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
  - name: o
    partitions:
    - id: 0
      leader: 2
      replicas: [2, 3, 1]
      isr: [1, 2]
  topic_configs:
    t: $remove
    o: {min.insync.replicas: '2'}
  reassignments:
  - partition: o-0
    adding: [3]
    removing: [1]
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: unknown
    objects: [o-0]
    causes: [check.query_failed]
