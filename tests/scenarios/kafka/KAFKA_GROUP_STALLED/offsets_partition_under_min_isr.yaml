description: A group's offsets partition rejects writes.
source: https://github.com/confluentinc/librdkafka/issues/2722
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {3: $remove}
  topics:
  - name: tracks
    partitions:
    - id: 0
      leader: 2
      replicas: [2, 3]
      isr: [2, 3]
  - name: __consumer_offsets
    partitions:
    - id: 0
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 1
      leader: 3
      replicas: [3, 1]
      isr: [3]
    - id: 2
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
    - id: 3
      leader: 3
      replicas: [3, 1]
      isr: [3, 1]
  topic_configs:
    t: $remove
    tracks: {min.insync.replicas: '2'}
    __consumer_offsets: {min.insync.replicas: '2'}
  groups:
  - {name: billing, state: PreparingRebalance, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:31:00Z'
    offsets:
      billing:
        tracks-0: [971, 8942]
  - at: '2026-11-24T23:32:00Z'
    offsets:
      billing:
        tracks-0: [972, 8944]
  - at: '2026-11-24T23:33:00Z'
    offsets:
      billing:
        tracks-0: [973, 8946]
  - at: '2026-11-24T23:34:00Z'
    offsets:
      billing:
        tracks-0: [974, 8948]
  - at: '2026-11-24T23:35:00Z'
    offsets:
      billing:
        tracks-0: [975, 8950]
  - at: '2026-11-24T23:36:00Z'
    offsets:
      billing:
        tracks-0: [976, 8952]
  - at: '2026-11-24T23:37:00Z'
    offsets:
      billing:
        tracks-0: [977, 8954]
  - at: '2026-11-24T23:38:00Z'
    offsets:
      billing:
        tracks-0: [978, 8956]
  - at: '2026-11-24T23:39:00Z'
    offsets:
      billing:
        tracks-0: [979, 8958]
  - at: '2026-11-24T23:40:00Z'
    offsets:
      billing:
        tracks-0: [980, 8960]
  - at: '2026-11-24T23:41:00Z'
    offsets:
      billing:
        tracks-0: [980, 8962]
  - at: '2026-11-24T23:42:00Z'
    offsets:
      billing:
        tracks-0: [980, 8964]
  - at: '2026-11-24T23:43:00Z'
    offsets:
      billing:
        tracks-0: [980, 8966]
  - at: '2026-11-24T23:44:00Z'
    offsets:
      billing:
        tracks-0: [980, 8968]
  - at: '2026-11-24T23:45:00Z'
    offsets:
      billing:
        tracks-0: [980, 8970]
  - at: '2026-11-24T23:46:00Z'
    offsets:
      billing:
        tracks-0: [980, 8972]
  - at: '2026-11-24T23:47:00Z'
    offsets:
      billing:
        tracks-0: [980, 8974]
  - at: '2026-11-24T23:48:00Z'
    offsets:
      billing:
        tracks-0: [980, 8976]
  - at: '2026-11-24T23:49:00Z'
    offsets:
      billing:
        tracks-0: [980, 8978]
  - at: '2026-11-24T23:50:00Z'
    offsets:
      billing:
        tracks-0: [980, 8980]
  - at: '2026-11-24T23:51:00Z'
    offsets:
      billing:
        tracks-0: [980, 8982]
  - at: '2026-11-24T23:52:00Z'
    offsets:
      billing:
        tracks-0: [980, 8984]
  - at: '2026-11-24T23:53:00Z'
    offsets:
      billing:
        tracks-0: [980, 8986]
  - at: '2026-11-24T23:54:00Z'
    offsets:
      billing:
        tracks-0: [980, 8988]
  - at: '2026-11-24T23:55:00Z'
    offsets:
      billing:
        tracks-0: [980, 8990]
  - at: '2026-11-24T23:56:00Z'
    offsets:
      billing:
        tracks-0: [980, 8992]
  - at: '2026-11-24T23:57:00Z'
    offsets:
      billing:
        tracks-0: [980, 8994]
  - at: '2026-11-24T23:58:00Z'
    offsets:
      billing:
        tracks-0: [980, 8996]
  - at: '2026-11-24T23:59:00Z'
    offsets:
      billing:
        tracks-0: [980, 8998]
  - at: '2026-11-25T00:00:00Z'
    offsets:
      billing:
        tracks-0: [980, 9000]
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [billing]
    causes: [kafka.group.commits_rejected]
