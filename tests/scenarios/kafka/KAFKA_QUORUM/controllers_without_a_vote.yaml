description: New controllers were started but not added as voters.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/9429
state: healthy
changes:
  cluster: kr
  expected:
  - name: kr/kafka/node0
    host: node0
    node_id: 0
    roles: [controller]
  - name: kr/kafka/node1
    host: node1
    node_id: 1
    roles: [controller]
  - name: kr/kafka/node2
    host: node2
    node_id: 2
    roles: [controller]
  - name: kr/kafka/node3
    host: node3
    node_id: 3
    roles: [controller]
  - name: kr/kafka/node4
    host: node4
    node_id: 4
    roles: [controller]
  - {name: kr/kafka/node1001, host: node1001, node_id: 1001}
  - {name: kr/kafka/node1002, host: node1002, node_id: 1002}
  - {name: kr/kafka/node1003, host: node1003, node_id: 1003}
  servers:
  - {name: kr/kafka/node0}
  - {name: kr/kafka/node1}
  - {name: kr/kafka/node2}
  - {name: kr/kafka/node3}
  - {name: kr/kafka/node4}
  - {name: kr/kafka/node1001}
  - {name: kr/kafka/node1002}
  - {name: kr/kafka/node1003}
  brokers:
  - {id: 1001}
  - {id: 1002}
  - {id: 1003}
  quorum:
    leader_id: 0
    voters:
      0: {id: 0, lag_ms: 0}
      1: {id: 1}
      2: {id: 2}
    observers:
    - {id: 3, lag: 0, lag_ms: 100}
    - {id: 4, lag: 0, lag_ms: 100}
    - {id: 1001, lag: 0, lag_ms: 100}
    - {id: 1002, lag: 0, lag_ms: 100}
    - {id: 1003, lag: 0, lag_ms: 100}
    epoch: 48
    high_watermark: 90000
  topics:
    0:
      partitions:
      - id: 0
        leader: 1001
        replicas: [1001, 1002, 1003]
        isr: [1001, 1002, 1003]
  topic_configs:
    t: {unclean.leader.election.enable: 'false'}
  broker_configs:
    '': {}
    '1001': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '1002': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '1003': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 1001
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {t-0: 1073741824}
  - broker: 1002
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {t-0: 1073741824}
  - broker: 1003
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {t-0: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_QUORUM:
    severity: warning
    objects: [kr/kafka/node3, kr/kafka/node4]
    causes: [kafka.quorum.not_a_voter]
gate:
  kr/kafka/node0: [ok]
  kr/kafka/node1: [ok]
  kr/kafka/node2: [ok]
  kr/kafka/node3: [ok]
  kr/kafka/node4: [ok]
  kr/kafka/node1001: [ok]
  kr/kafka/node1002: [ok]
  kr/kafka/node1003: [ok]
  kr/kafka/node0 kr/kafka/node1: [refuse, KAFKA_QUORUM]
  kr/kafka/node1002 kr/kafka/node1003: [refuse, KAFKA_MIN_ISR]
