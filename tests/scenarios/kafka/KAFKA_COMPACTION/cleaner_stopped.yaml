description: The log cleaner of one broker has stopped.
source: https://www.netdata.cloud/guides/kafka/kafka-broker-out-of-disk/
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {3: $remove}
  topics:
    0:
      name: customers
      partitions: {1: $remove}
  topic_configs:
    t: $remove
    customers: {min.insync.replicas: '2', cleanup.policy: compact}
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1073634449818
    replicas: {customers-0: 107374182}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1009317314560
    replicas: {customers-0: 64424509440}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1073634449818
    replicas: {customers-0: 107374182}
checks:
  KAFKA_COMPACTION:
    severity: warning
    objects: [customers-0]
    causes: [kafka.compaction.cleaner_stopped]
