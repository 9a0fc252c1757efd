description: A broker holds too few replicas to lead its share.
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
      - id: 0
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 1
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 2
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 3
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 4
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 5
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 6
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 7
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 8
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 9
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 10
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 11
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 12
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 13
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 14
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 15
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 16
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 17
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 18
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 19
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 20
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 21
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 22
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 23
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 24
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 25
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 26
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 27
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 28
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 29
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 30
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 31
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 32
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 33
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 34
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 35
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 36
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 37
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 38
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 39
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 40
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 41
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 42
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 43
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 44
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 45
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 46
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 47
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 48
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 49
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 50
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 51
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 52
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 53
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 54
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 55
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 56
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 57
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 58
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 59
        leader: 2
        replicas: [2, 1]
        isr: [2, 1]
      - id: 60
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
checks:
  KAFKA_LEADER_SKEW:
    severity: warning
    objects: [broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.balance.too_few_replicas]
