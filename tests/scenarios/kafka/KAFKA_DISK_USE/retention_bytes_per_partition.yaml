description: The sum of retention.bytes over the partitions exceeds the disk.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {3: $remove}
  topics:
    0:
      name: events
      partitions:
        1:
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
        2:
          id: 2
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
        3:
          id: 3
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
        4:
          id: 4
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
        5:
          id: 5
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
  topic_configs:
    t: $remove
    events: {min.insync.replicas: '2', cleanup.policy: delete}
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 135630546189
    usable_bytes: 6781527309
    replicas: {events-0: 21474836480, events-1: 21474836480, events-2: 21474836480, events-3: 21474836480, events-4: 21474836480,
      events-5: 21474836480}
  - broker: 2
    path: /data
    total_bytes: 135630546189
    usable_bytes: 6781527309
    replicas: {events-0: 21474836480, events-1: 21474836480, events-2: 21474836480, events-3: 21474836480, events-4: 21474836480,
      events-5: 21474836480}
  - broker: 3
    path: /data
    total_bytes: 135630546189
    usable_bytes: 6781527309
    replicas: {events-0: 21474836480, events-1: 21474836480, events-2: 21474836480, events-3: 21474836480, events-4: 21474836480,
      events-5: 21474836480}
  largest_logs:
  - partition: events-0
    broker: 1
    size_bytes: 21474836480
    settings: {cleanup.policy: delete, retention.ms: '604800000', segment.bytes: '1073741824', retention.bytes: '26843545600'}
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/data', '2 (node2):/data', '3 (node3):/data']
    causes: [kafka.disk.retention_bytes_exceed_disk]
