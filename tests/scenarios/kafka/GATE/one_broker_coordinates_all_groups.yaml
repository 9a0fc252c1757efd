description: One broker has the only replicas of __consumer_offsets.
source: https://github.com/bitnami/charts/issues/12815
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions: {1: $remove}
    1:
      name: __consumer_offsets
      partitions:
      - id: 0
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 1
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 2
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 3
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 4
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 5
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 6
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 7
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 8
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 9
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 10
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 11
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 12
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 13
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 14
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 15
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 16
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 17
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 18
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 19
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 20
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 21
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 22
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 23
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 24
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 25
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 26
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 27
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 28
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 29
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 30
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 31
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 32
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 33
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 34
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 35
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 36
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 37
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 38
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 39
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 40
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 41
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 42
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 43
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 44
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 45
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 46
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 47
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 48
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 49
        leader: 1
        replicas: [1]
        isr: [1]
  topic_configs:
    t: {min.insync.replicas: '1'}
    __consumer_offsets: {min.insync.replicas: '1'}
gate:
  prod/kafka/node1: [refuse, KAFKA_SINGLE_REPLICA]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_QUORUM]
