description: A reassignment's throttle also covers a restarted broker.
source: https://mash213.wordpress.com/tag/kafka-under-replicated-partition/
state: healthy
changes:
  cluster_id: $remove
  topics:
    0:
      name: orders
      partitions:
        0:
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 3, 4]
          isr: [2, 4]
        2:
          id: 2
          leader: 4
          replicas: [3, 4, 1]
          isr: [4, 1]
        3:
          id: 3
          leader: 4
          replicas: [4, 1, 2]
          isr: [4, 1, 2]
    1:
      name: events
      partitions:
      - id: 0
        leader: 1
        replicas: [1, 2, 3]
        isr: [1, 2]
      - id: 1
        leader: 2
        replicas: [2, 3, 4]
        isr: [2, 4]
      - id: 2
        leader: 4
        replicas: [3, 4, 1]
        isr: [4, 1]
      - id: 3
        leader: 4
        replicas: [4, 1, 2]
        isr: [4, 1, 2]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2', follower.replication.throttled.replicas: '*'}
    events: {min.insync.replicas: '2', follower.replication.throttled.replicas: '*'}
  reassignments:
  - partition: orders-0
    adding: [4]
    removing: [3]
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [events-0, events-1, events-2, orders-1, orders-2]
    causes: [kafka.lagging.reassignment_throttle]
