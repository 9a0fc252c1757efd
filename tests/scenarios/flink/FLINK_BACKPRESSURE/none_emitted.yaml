description: Join in orders has emitted none of 90,000 records.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - {name: Join, parallelism: 8, running_s: 3600.0, read: 90000, written: 0, feeds: true}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.records.none_emitted]
