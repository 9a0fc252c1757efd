description: All subtasks of one task are busy.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - name: agg
        parallelism: 8
        running_s: 3600.0
        read: 90000
        busy_percent: {least: 92.0, most: 100.0}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.backpressure.saturated]
