description: A broker in the ISR that is not a replica does not count.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/1504
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  cluster: described
  unread: {topics/others: 'the output is filtered or cut short: topic venice has no line with its PartitionCount'}
  topics:
    0:
      name: venice
      partitions:
        1: $remove
        0:
          isr: [1, 2]
  topic_configs: {}
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [venice-0]
    causes: [kafka.under_replicated]
