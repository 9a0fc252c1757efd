description: The directories are unbalanced while moves between them run.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/1851
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  cluster: c
  taken_at: '2026-12-01T00:00:00Z'
  brokers: {3: $remove}
  topics:
    0:
      partitions:
      - id: 0
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 1
        leader: 2
        replicas: [2, 3]
        isr: [2]
      - id: 2
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 3
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 4
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 5
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 6
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 7
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 8
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 9
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 10
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 11
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 12
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 13
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 14
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 15
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 16
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 17
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 18
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 19
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 20
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 21
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 22
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 23
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 24
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 25
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 26
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 27
        leader: 1
        replicas: [1, 2]
        isr: [1, 2]
      - id: 28
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
      - id: 29
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
  topic_configs: {}
  broker_configs: {}
  log_dirs:
  - broker: 1
    path: /d0
    total_bytes: 1000000000000
    usable_bytes: 600000000000
    replicas: {t-0: 20000000000, t-2: 20000000000, t-3: 20000000000, t-5: 20000000000, t-6: 20000000000, t-8: 20000000000,
      t-9: 20000000000, t-11: 20000000000, t-12: 20000000000, t-14: 20000000000, t-15: 20000000000, t-17: 20000000000,
      t-18: 20000000000, t-20: 20000000000, t-21: 20000000000, t-23: 20000000000, t-24: 20000000000, t-26: 20000000000,
      t-27: 20000000000, t-29: 20000000000}
  - {broker: 1, path: /d1, total_bytes: 1000000000000, usable_bytes: 1000000000000}
  - broker: 2
    path: /d0
    total_bytes: 1000000000000
    usable_bytes: 600000000000
    replicas: {t-0: 20000000000, t-1: 20000000000, t-3: 20000000000, t-4: 20000000000, t-6: 20000000000, t-7: 20000000000,
      t-9: 20000000000, t-10: 20000000000, t-12: 20000000000, t-13: 20000000000, t-15: 20000000000, t-16: 20000000000,
      t-18: 20000000000, t-19: 20000000000, t-21: 20000000000, t-22: 20000000000, t-24: 20000000000, t-25: 20000000000,
      t-27: 20000000000, t-28: 20000000000}
  - {broker: 2, path: /d1, total_bytes: 1000000000000, usable_bytes: 1000000000000}
  - broker: 3
    path: /d0
    total_bytes: 1000000000000
    usable_bytes: 600000000000
    replicas: {t-1: 20000000000, t-2: 20000000000, t-4: 20000000000, t-5: 20000000000, t-7: 20000000000, t-8: 20000000000,
      t-10: 20000000000, t-11: 20000000000, t-13: 20000000000, t-14: 20000000000, t-16: 20000000000, t-17: 20000000000,
      t-19: 20000000000, t-20: 20000000000, t-22: 20000000000, t-23: 20000000000, t-25: 20000000000, t-26: 20000000000,
      t-28: 20000000000, t-29: 20000000000}
  - broker: 3
    path: /d1
    total_bytes: 1000000000000
    usable_bytes: 1000000000000
    moving_in: {t-2: 1073741824}
checks:
  KAFKA_DISK_SKEW:
    severity: warning
    objects: ['1:/d0', '1:/d1', '2:/d0', '2:/d1', '3:/d0', '3:/d1']
    causes: [kafka.balance.log_dir_moves_running]
