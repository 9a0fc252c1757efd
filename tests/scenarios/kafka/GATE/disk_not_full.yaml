description: A nearly full disk does not block a restart.
source: https://grokdatum.github.io/grokdevops-wiki/library/postmortems/sev-2/kafka-unbounded-topic-disk-full
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: user-activity-raw
      partitions: {1: $remove}
  topic_configs:
    t: $remove
    user-activity-raw: {min.insync.replicas: '2'}
  volumes:
  - broker: 1
    path: /data
    total_bytes: 268435456
    usable_bytes: 16777216
    replicas: {user-activity-raw-0: 536870912000}
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
