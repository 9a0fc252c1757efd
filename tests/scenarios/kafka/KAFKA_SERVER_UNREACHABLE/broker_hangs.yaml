description: A broker accepts connections but does not respond.
source: https://github.com/mosip/mosip-infra/issues/1940
state: healthy
changes:
  expected: {3: $remove}
  servers:
    3: $remove
    2: {error: 'connected, but no answer to ApiVersions', error_code: UNREACHABLE, unresponsive: true}
  brokers: {3: $remove}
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
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.server.hung]
