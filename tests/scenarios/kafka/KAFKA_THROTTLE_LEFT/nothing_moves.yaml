description: A throttle is set although nothing moves.
state: healthy
changes:
  topics:
  - name: orders
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2]
      isr: [1, 2]
  topic_configs:
    t: $remove
    orders: {leader.replication.throttled.replicas: '0:1'}
  broker_configs:
    '': {}
    '1': {leader.replication.throttled.rate: '1000000'}
  log_dirs: []
checks:
  KAFKA_THROTTLE_LEFT:
    severity: warning
    objects: [broker 1 (node1) leader.replication.throttled.rate, topic orders leader.replication.throttled.replicas]
    causes: [kafka.throttle_left]
