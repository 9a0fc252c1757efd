description: Several brokers advertise the same address.
source: https://github.com/bitnami/charts/issues/1820
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers:
  - {id: 1, host: 192.0.2.1, port: 32500}
  - {id: 2, host: 192.0.2.1, port: 32500}
  - {id: 3, host: 192.0.2.1, port: 32500}
  quorum: {observers: $remove}
  topics:
    0:
      name: orders
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
        2:
          id: 2
          leader: 3
          replicas: [3, 1, 2]
          isr: [3, 1, 2]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_ADVERTISED_ADDRESS:
    severity: critical
    objects: ['192.0.2.1:32500']
    causes: [kafka.advertised_address]
