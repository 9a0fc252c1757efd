description: Two replicas are enough when one may be missing.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  expected:
    2: $remove
    3: $remove
    1: {roles: $remove}
  servers: {2: $remove, 3: $remove}
  brokers:
  - {id: 1}
  - {id: 2}
  topics:
    0:
      partitions:
        0:
          replicas: [1, 2]
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 1]
          isr: [2, 1]
  topic_configs:
    t: {min.insync.replicas: '1'}
checks:
  KAFKA_RF_LOW:
    severity: ok
    objects: []
    causes: []
