description: Extra replicas are normal during a reassignment.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/253
state: healthy
changes:
  expected:
    4: {name: prod/kafka/node5, host: node5, node_id: 5}
    5: {name: prod/kafka/node6, host: node6, node_id: 6}
  servers:
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
    4: {id: 5}
    5: {id: 6}
  quorum:
    observers:
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
  topics:
    0:
      name: clicks
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 4]
          isr: [2, 3, 4]
        2:
          id: 2
          leader: 3
          replicas: [3, 4, 5]
          isr: [3, 4, 5]
        3:
          id: 3
          leader: 4
          replicas: [4, 5, 6, 2]
          isr: [4, 5, 6, 2]
  topic_configs:
    t: $remove
    clicks: {min.insync.replicas: '2'}
  reassignments:
  - partition: clicks-3
    adding: [1]
    removing: [2]
checks:
  KAFKA_RF_UNEVEN:
    severity: ok
    objects: []
    causes: []
