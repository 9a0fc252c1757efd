description: The only subtask of agg in orders is 100 % busy.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - name: agg
        running_s: 3600.0
        read: 90000
        busy_percent: {least: 100.0, most: 100.0}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.backpressure.single_subtask]
