description: The target broker was removed.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/1800
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [4, 1, 2, 3]
          offline: [4]
  reassignments:
  - partition: t-0
    adding: [4]
    removing: [3]
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [t-0]
    causes: [kafka.reassignment.target_removed]
