description: No server may stop while the controller keeps changing.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  quorum: {voters: $remove, observers: $remove, epoch: $remove, high_watermark: $remove, by_zookeeper: true}
  terms:
  - {at: '2026-11-24T23:20:00Z', leader_id: 1, epoch: 82}
  - {at: '2026-11-24T23:25:00Z', leader_id: 2, epoch: 83}
  - {at: '2026-11-24T23:30:00Z', leader_id: 1, epoch: 84}
  - {at: '2026-11-24T23:35:00Z', leader_id: 2, epoch: 85}
  - {at: '2026-11-24T23:40:00Z', leader_id: 1, epoch: 86}
  - {at: '2026-11-24T23:45:00Z', leader_id: 2, epoch: 87}
  - {at: '2026-11-24T23:50:00Z', leader_id: 1, epoch: 88}
  - {at: '2026-11-24T23:55:00Z', leader_id: 2, epoch: 89}
  - {at: '2026-11-25T00:00:00Z', leader_id: 1, epoch: 90}
gate:
  prod/kafka/node1: [unknown, KAFKA_UNREAD]
  prod/kafka/node2: [unknown, KAFKA_UNREAD]
  prod/kafka/node3: [unknown, KAFKA_UNREAD]
  prod/kafka/node4: [unknown, KAFKA_UNREAD]
  prod/kafka/node1 prod/kafka/node2: [unknown, KAFKA_UNREAD]
  prod/kafka/node3 prod/kafka/node4: [unknown, KAFKA_UNREAD]
