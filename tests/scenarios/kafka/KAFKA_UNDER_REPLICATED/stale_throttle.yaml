description: A stale throttle keeps a broker from catching up.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/150
state: healthy
changes:
  cluster: slow
  expected:
    3: $remove
    0: {name: slow/kafka/node1}
    1: {name: slow/kafka/node2}
    2: {name: slow/kafka/node3}
  servers:
  - {name: slow/kafka/node1}
  - {name: slow/kafka/node2}
  - {name: slow/kafka/node3}
  brokers: {3: $remove}
  quorum:
    observers: $remove
    voters:
      0: {lag_ms: 0}
    high_watermark: 90000
  topics:
    0:
      name: logs
      partitions:
        0:
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 1]
        2:
          id: 2
          leader: 1
          replicas: [3, 1, 2]
          isr: [1, 2]
  topic_configs:
    t: $remove
    logs: {unclean.leader.election.enable: 'false', min.insync.replicas: '2', leader.replication.throttled.replicas: '*',
      follower.replication.throttled.replicas: '*'}
  broker_configs:
    '': {}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false', leader.replication.throttled.rate: '1000000',
      follower.replication.throttled.rate: '1000000'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false', leader.replication.throttled.rate: '1000000',
      follower.replication.throttled.rate: '1000000'}
    '3': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false', leader.replication.throttled.rate: '1000000',
      follower.replication.throttled.rate: '1000000'}
  reassignment_samples: []
  log_dirs:
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {logs-0: 1073741824, logs-1: 1073741824, logs-2: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {logs-0: 1073741824, logs-1: 1073741824, logs-2: 1073741824}
  - broker: 3
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 104152956928
    replicas: {logs-0: 1073741824, logs-1: 1073741824, logs-2: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [logs-0, logs-1, logs-2]
    causes: [kafka.lagging.stale_throttle]
  KAFKA_THROTTLE_LEFT:
    severity: warning
    objects: [broker 1 (node1) follower.replication.throttled.rate, broker 1 (node1) leader.replication.throttled.rate,
      broker 2 (node2) follower.replication.throttled.rate, broker 2 (node2) leader.replication.throttled.rate, broker
        3 (node3) follower.replication.throttled.rate, broker 3 (node3) leader.replication.throttled.rate, topic logs
        follower.replication.throttled.replicas, topic logs leader.replication.throttled.replicas]
    causes: [kafka.throttle_left]
gate:
  slow/kafka/node1: [wait, KAFKA_MIN_ISR]
  slow/kafka/node2: [wait, KAFKA_MIN_ISR]
  slow/kafka/node3: [ok]
  slow/kafka/node1 slow/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  slow/kafka/node2 slow/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
