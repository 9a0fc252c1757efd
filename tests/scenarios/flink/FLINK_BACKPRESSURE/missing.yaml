description: A subtask of TumblingEventTimeWindows in orders has no watermark, so event-time windows never close.
state: healthy
changes:
  jobs:
    0:
      vertices:
      - {name: TumblingEventTimeWindows, parallelism: 8, running_s: 3600.0, read: 90000, written: 0, no_watermark: true}
checks:
  FLINK_BACKPRESSURE:
    severity: ok
    objects: []
    causes: [flink.watermark.missing]
