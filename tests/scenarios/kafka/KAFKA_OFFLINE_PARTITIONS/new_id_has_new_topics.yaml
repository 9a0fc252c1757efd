description: A server came back under a new ID, and has received new topics.
source: https://github.com/getsentry/self-hosted/issues/383
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {1: $remove, 2: $remove, 3: $remove}
  brokers:
  - {id: 1004}
  quorum: {observers: $remove}
  topics:
  - name: __consumer_offsets
    partitions:
    - id: 0
      replicas: [1003]
      isr: [1003]
      offline: [1003]
    - id: 1
      replicas: [1003]
      isr: [1003]
      offline: [1003]
    - id: 2
      replicas: [1003]
      isr: [1003]
      offline: [1003]
  - name: outcomes
    partitions:
    - id: 0
      leader: 1004
      replicas: [1004]
      isr: [1004]
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [__consumer_offsets-0, __consumer_offsets-1, __consumer_offsets-2]
    causes: [kafka.broker.replaced]
