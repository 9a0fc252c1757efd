description: A reassignment stalls although all brokers are up.
state: healthy
changes:
  taken_at: '2026-11-23T12:00:00Z'
  expected:
    0: {rack: r1, address: 10.0.0.1}
    1: {rack: r1, address: 10.0.0.2}
    2: {rack: r2, address: 10.0.0.3}
    3: {rack: r2, address: 10.0.0.4}
  cluster_id: dN7VnN6KT8yXsp9bsle2Eg
  brokers:
    0: {rack: r1, host: 10.0.0.1, port: 9092}
    1: {rack: r1, host: 10.0.0.2, port: 9092}
    2: {rack: r2, host: 10.0.0.3, port: 9092}
    3: {rack: r2, host: 10.0.0.4, port: 9092}
  quorum:
    voters:
      0: {lag_ms: 0}
      1: {lag_ms: 300}
      2: {lag: 1, lag_ms: 310}
    observers:
      0: {lag: 1, lag_ms: 305}
    epoch: 7
    high_watermark: 5000
  topics:
    0:
      name: orders
      partitions:
        0:
          replicas: [1, 3, 2, 4]
          isr: [1, 3, 2]
        1:
          replicas: [3, 2, 4]
          isr: [3, 2, 4]
        2:
          id: 2
          leader: 2
          replicas: [2, 4, 1]
          isr: [2, 4, 1]
        3:
          id: 3
          leader: 4
          replicas: [4, 1, 3]
          isr: [4, 1, 3]
    1:
      name: __consumer_offsets
      partitions:
      - id: 0
        leader: 1
        replicas: [1, 3, 2]
        isr: [1, 3, 2]
      - id: 1
        leader: 3
        replicas: [3, 2, 4]
        isr: [3, 2, 4]
      - id: 2
        leader: 2
        replicas: [2, 4, 1]
        isr: [2, 4, 1]
      - id: 3
        leader: 4
        replicas: [4, 1, 3]
        isr: [4, 1, 3]
      internal: true
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2', unclean.leader.election.enable: 'false'}
    __consumer_offsets: {min.insync.replicas: '2', unclean.leader.election.enable: 'false'}
  broker_configs:
    '': {min.insync.replicas: '2'}
    '1': {unclean.leader.election.enable: 'false', default.replication.factor: '3'}
    '2': {unclean.leader.election.enable: 'false', default.replication.factor: '3'}
    '3': {unclean.leader.election.enable: 'false', default.replication.factor: '3'}
    '4': {unclean.leader.election.enable: 'false', default.replication.factor: '3'}
  reassignments:
  - partition: orders-0
    adding: [4]
    removing: [2]
  reassignment_samples:
  - at: '2026-11-23T11:45:00Z'
    copied_bytes: {orders-0: 4000}
  - at: '2026-11-23T11:53:20Z'
    copied_bytes: {orders-0: 5000}
  - at: '2026-11-23T11:56:40Z'
    copied_bytes: {orders-0: 5000}
  - at: '2026-11-23T12:00:00Z'
    copied_bytes: {orders-0: 5000}
  log_dirs:
  - {broker: 1, path: /data1, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 1, path: /data2, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 2, path: /data1, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 2, path: /data2, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 3, path: /data1, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 3, path: /data2, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 4, path: /data1, total_bytes: 107374182400, usable_bytes: 64424509440}
  - {broker: 4, path: /data2, total_bytes: 107374182400, usable_bytes: 64424509440}
  groups:
  - {name: billing, state: Stable, coordinator: 1}
  group_samples:
  - at: '2026-11-23T11:58:00Z'
    offsets:
      billing:
        orders-0: [880, 880]
        orders-1: [880, 880]
        orders-2: [880, 880]
        orders-3: [880, 880]
  - at: '2026-11-23T11:59:00Z'
    offsets:
      billing:
        orders-0: [940, 940]
        orders-1: [940, 940]
        orders-2: [940, 940]
        orders-3: [940, 940]
  - at: '2026-11-23T12:00:00Z'
    offsets:
      billing:
        orders-0: [1000, 1000]
        orders-1: [1000, 1000]
        orders-2: [1000, 1000]
        orders-3: [1000, 1000]
  backups: {}
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: warning
    objects: [orders-0]
    causes: [kafka.reassignment.fetcher_stopped]
