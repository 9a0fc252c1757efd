description: A live broker is not in the inventory.
source: https://github.com/ulysses-you/tanzi-public/issues/9
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  brokers:
    0: {host: node1, port: 9092}
    1: {host: node2, port: 9092}
    2: {host: node3, port: 9092}
    3: {host: node4, port: 9092}
checks:
  KAFKA_BROKER_UNKNOWN:
    severity: warning
    objects: [broker 4]
    causes: [kafka.broker_unknown]
