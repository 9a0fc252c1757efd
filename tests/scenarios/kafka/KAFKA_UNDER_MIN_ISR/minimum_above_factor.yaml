description: A topic has fewer replicas than min.insync.replicas.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/2964
state: healthy
changes:
  cluster: my-cluster
  expected:
    3: $remove
    0: {name: my-cluster/kafka/node1}
    1: {name: my-cluster/kafka/node2}
    2: {name: my-cluster/kafka/node3}
  servers:
  - {name: my-cluster/kafka/node1, release: '3.6'}
  - {name: my-cluster/kafka/node2, release: '3.6'}
  - {name: my-cluster/kafka/node3, release: '3.6'}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
  - name: my-topic2
    partitions:
    - id: 0
      leader: 1
      replicas: [1]
      isr: [1]
  - name: orders
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2, 3]
      isr: [1, 2, 3]
    - id: 1
      leader: 2
      replicas: [2, 3, 1]
      isr: [2, 3, 1]
    - id: 2
      leader: 3
      replicas: [3, 1, 2]
      isr: [3, 1, 2]
  topic_configs:
    t: $remove
    my-topic2: {unclean.leader.election.enable: 'false', min.insync.replicas: '2'}
    orders: {unclean.leader.election.enable: 'false', min.insync.replicas: '2'}
  broker_configs:
    '': {}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '3': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {my-topic2-0: 1073741824, orders-0: 1073741824, orders-1: 1073741824, orders-2: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {orders-0: 1073741824, orders-1: 1073741824, orders-2: 1073741824}
  - broker: 3
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {orders-0: 1073741824, orders-1: 1073741824, orders-2: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [my-topic2-0]
    causes: [kafka.min_isr.above_factor]
  KAFKA_RF_LOW:
    severity: warning
    objects: [my-topic2]
    causes: [kafka.replication.factor_low]
gate:
  my-cluster/kafka/node1: [refuse, KAFKA_SINGLE_REPLICA]
  my-cluster/kafka/node2: [ok]
  my-cluster/kafka/node3: [ok]
  my-cluster/kafka/node1 my-cluster/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
  my-cluster/kafka/node2 my-cluster/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
