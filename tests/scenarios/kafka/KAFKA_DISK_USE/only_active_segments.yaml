description: Each log is smaller than one segment.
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
    total_bytes: 993387789
    usable_bytes: 49669389
    replicas: {events-0: 157286400, events-1: 157286400, events-2: 157286400, events-3: 157286400, events-4: 157286400,
      events-5: 157286400}
  - broker: 2
    path: /data
    total_bytes: 993387789
    usable_bytes: 49669389
    replicas: {events-0: 157286400, events-1: 157286400, events-2: 157286400, events-3: 157286400, events-4: 157286400,
      events-5: 157286400}
  - broker: 3
    path: /data
    total_bytes: 993387789
    usable_bytes: 49669389
    replicas: {events-0: 157286400, events-1: 157286400, events-2: 157286400, events-3: 157286400, events-4: 157286400,
      events-5: 157286400}
  largest_logs: []
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/data', '2 (node2):/data', '3 (node3):/data']
    causes: [kafka.disk.active_segments]
