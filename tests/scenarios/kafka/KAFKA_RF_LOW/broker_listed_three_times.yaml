description: A broker that is listed three times holds one replica.
source: https://github.com/pinterest/DoctorK/issues/18
state: healthy
changes:
  topics:
    0:
      name: MyTopic1
      partitions:
        0:
          leader: 2
          replicas: [2]
          isr: [2]
        1:
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
  topic_configs:
    t: $remove
    MyTopic1: {min.insync.replicas: '2'}
checks:
  KAFKA_RF_LOW:
    severity: warning
    objects: [MyTopic1]
    causes: [kafka.replication.factor_low]
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [refuse, KAFKA_SINGLE_REPLICA]
  prod/kafka/node3: [ok]
  prod/kafka/node4: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM, KAFKA_SINGLE_REPLICA]
  prod/kafka/node3 prod/kafka/node4: [ok]
