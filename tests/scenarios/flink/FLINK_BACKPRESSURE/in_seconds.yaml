description: The timestamps of GlobalWindowAggregate in orders seem to be seconds or zero.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - name: GlobalWindowAggregate
        parallelism: 8
        running_s: 3600.0
        read: 90000
        watermark_age_s: {least: 1700000000.0, most: 1700000000.0}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.watermark.in_seconds]
