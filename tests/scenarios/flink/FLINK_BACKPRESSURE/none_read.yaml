description: 'Source: Kafka in orders has emitted no record in 1 h.'
state: healthy
changes:
  jobs:
    0:
      vertices:
      - {name: 'Source: Kafka', parallelism: 8, running_s: 3600.0, read: 0, written: 0, feeds: true}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.records.none_read]
