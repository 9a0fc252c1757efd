description: Enough controllers run, but they elect no leader.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/12760
state: healthy
changes:
  reassignments: $remove
  cluster: wedge
  unread: {reassignments: 'no active controller answered: a controller did not answer in time'}
  expected:
  - {name: wedge/kafka/node0, host: node0, node_id: 0}
  - {name: wedge/kafka/node1, host: node1, node_id: 1}
  - {name: wedge/kafka/node2, host: node2, node_id: 2}
  - name: wedge/kafka/node3
    host: node3
    node_id: 3
    roles: [controller]
  - name: wedge/kafka/node4
    host: node4
    node_id: 4
    roles: [controller]
  - name: wedge/kafka/node5
    host: node5
    node_id: 5
    roles: [controller]
  servers:
  - {name: wedge/kafka/node0}
  - {name: wedge/kafka/node1}
  - {name: wedge/kafka/node2}
  - {name: wedge/kafka/node3}
  - {name: wedge/kafka/node4}
  - {name: wedge/kafka/node5}
  brokers:
  - {id: 0}
  - {id: 1}
  - {id: 2}
  quorum: {}
  topics:
    0:
      partitions:
      - id: 0
        leader: 0
        replicas: [0, 1, 2]
        isr: [0, 1, 2]
  topic_configs:
    t: {unclean.leader.election.enable: 'false'}
  broker_configs:
    '': {}
    '0': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 0
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {t-0: 1073741824}
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {t-0: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {t-0: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_QUORUM:
    severity: critical
    objects: [metadata quorum]
    causes: [kafka.quorum.election_fails]
gate:
  wedge/kafka/node0: [wait, KAFKA_NO_CONTROLLER]
  wedge/kafka/node1: [wait, KAFKA_NO_CONTROLLER]
  wedge/kafka/node2: [wait, KAFKA_NO_CONTROLLER]
  wedge/kafka/node3: [wait, KAFKA_NO_CONTROLLER]
  wedge/kafka/node4: [wait, KAFKA_NO_CONTROLLER]
  wedge/kafka/node5: [wait, KAFKA_NO_CONTROLLER]
  wedge/kafka/node0 wedge/kafka/node1: [refuse, KAFKA_MIN_ISR, KAFKA_NO_CONTROLLER]
  wedge/kafka/node4 wedge/kafka/node5: [refuse, KAFKA_NO_CONTROLLER, KAFKA_QUORUM]
