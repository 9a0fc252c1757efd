description: Observers do not block a restart.
state: healthy
changes:
  topics:
  - name: async
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2, 3, 4]
      isr: [1, 2]
      observers: [3, 4]
  topic_configs:
    t: $remove
    async: {min.insync.replicas: '1', confluent.placement.constraints: '{"observers":[{"count":2}]}'}
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node4: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM]
  prod/kafka/node3 prod/kafka/node4: [ok]
