description: A disk failed on a broker that keeps serving.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/9015
state: healthy
changes:
  cluster: west
  expected:
    3: $remove
    0: {name: west/kafka/node0, host: node0, node_id: 0}
    1: {name: west/kafka/node1, host: node1, node_id: 1}
    2: {name: west/kafka/node2, host: node2, node_id: 2}
  servers:
  - {name: west/kafka/node0}
  - {name: west/kafka/node1}
  - {name: west/kafka/node2}
  brokers:
  - {id: 0}
  - {id: 1}
  - {id: 2}
  quorum:
    observers: $remove
    leader_id: 0
    voters:
      0: {id: 0, lag_ms: 0}
      1: {id: 1}
      2: {id: 2}
    high_watermark: 90000
  topics:
  - name: connect-status
    partitions:
    - id: 0
      leader: 0
      replicas: [0, 1, 2]
      isr: [0, 1, 2]
    - id: 1
      leader: 2
      replicas: [1, 2, 0]
      isr: [1, 2]
      offline: [0]
    - id: 2
      leader: 2
      replicas: [2, 0, 1]
      isr: [2, 1]
      offline: [0]
  topic_configs:
    t: $remove
    connect-status: {unclean.leader.election.enable: 'false', min.insync.replicas: '2'}
  broker_configs:
    '': {}
    '0': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - {broker: 0, path: /data-0, error: 'KAFKA_STORAGE_ERROR: Disk error when trying to access log file on the disk.'}
  - broker: 0
    path: /data-1
    total_bytes: 3758096384000
    usable_bytes: 3757022642176
    replicas: {connect-status-0: 1073741824}
  - broker: 1
    path: /data-0
    total_bytes: 3758096384000
    usable_bytes: 3757022642176
    replicas: {connect-status-0: 1073741824}
  - broker: 1
    path: /data-1
    total_bytes: 3758096384000
    usable_bytes: 3755948900352
    replicas: {connect-status-1: 1073741824, connect-status-2: 1073741824}
  - broker: 2
    path: /data-0
    total_bytes: 3758096384000
    usable_bytes: 3757022642176
    replicas: {connect-status-0: 1073741824}
  - broker: 2
    path: /data-1
    total_bytes: 3758096384000
    usable_bytes: 3755948900352
    replicas: {connect-status-1: 1073741824, connect-status-2: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_LOG_DIR_OFFLINE:
    severity: critical
    objects: ['0 (node0):/data-0']
    causes: [kafka.log_dir_offline]
gate:
  west/kafka/node0: [ok]
  west/kafka/node1: [refuse, KAFKA_MIN_ISR]
  west/kafka/node2: [refuse, KAFKA_MIN_ISR]
  west/kafka/node0 west/kafka/node1: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  west/kafka/node1 west/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
