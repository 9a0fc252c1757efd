description: Filtered output of kafka-topics --describe is not taken for the whole cluster.
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  cluster: described
  taken_at: '2027-01-10T02:43:25.206259Z'
  unread: {topics/others: 'the output is filtered or cut short: it lists 1 of 2 partitions of orders'}
  topics:
  - name: orders
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2]
      isr: [1, 2]
checks:
  KAFKA_UNDER_REPLICATED:
    severity: unknown
    objects: []
    causes: [kafka.input.partial]
