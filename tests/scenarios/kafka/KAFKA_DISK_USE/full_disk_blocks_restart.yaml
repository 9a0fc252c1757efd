description: A broker with a full disk may not be restarted.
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
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 536870912000
    usable_bytes: 0
    replicas: {user-activity-raw-0: 536870912000}
  - broker: 2
    path: /data
    total_bytes: 536870912000
    usable_bytes: 10737418240
    replicas: {user-activity-raw-0: 526133493760}
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/data', '2 (node2):/data']
    causes: [kafka.disk_use]
gate:
  prod/kafka/node1: [refuse, KAFKA_DISK_FULL]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_DISK_FULL, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
