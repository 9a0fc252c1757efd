description: 'orders: Source: Kafka waits 90 % of its time for downstream tasks, 2 h 30 m in total; the busiest task is
  agg.'
state: healthy
changes:
  jobs:
    0:
      pressure: {percent: 90.0, held_s: 9000.0, task: 'Source: Kafka', busiest: agg}
      vertices:
      - name: agg
        parallelism: 8
        running_s: 3600.0
        read: 90000
        busy_percent: {least: 0.0, most: 0.0}
checks:
  FLINK_BACKPRESSURE:
    severity: warning
    objects: [orders]
    causes: [flink.backpressure.bottleneck_moved]
