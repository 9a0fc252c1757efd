description: All brokers run on the local host.
source: https://github.com/wurstmeister/kafka-docker/issues/169
state: healthy
changes:
  expected:
  - {name: prod/kafka/node1, host: node1, node_id: 1, address: 127.0.0.1}
  servers:
  - {name: prod/kafka/node1}
  brokers:
  - {id: 1, host: localhost, port: 9092}
  quorum:
    observers: $remove
    voters: {1: $remove, 2: $remove}
  topics:
  - name: test
    partitions:
    - id: 0
      leader: 1
      replicas: [1]
      isr: [1]
  topic_configs:
    t: $remove
    test: {min.insync.replicas: '2'}
checks:
  KAFKA_ADVERTISED_ADDRESS:
    severity: ok
    objects: []
    causes: []
