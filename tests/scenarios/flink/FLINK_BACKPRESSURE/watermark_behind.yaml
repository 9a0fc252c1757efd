description: A watermark is five hours behind.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - name: agg
        parallelism: 8
        running_s: 3600.0
        read: 90000
        watermark_age_s: {least: 60.0, most: 18000.0}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.watermark.behind]
