description: The watermark of GlobalWindowAggregate in orders is 104 d 4 h in the future.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - name: GlobalWindowAggregate
        parallelism: 8
        running_s: 3600.0
        read: 90000
        watermark_age_s: {least: -9000000.0, most: -9000000.0}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.watermark.in_future]
