description: 'orders: the last one expired after 10 m; the timeout is 10 m; it has 98 % backpressure; the busiest task
  is Sink: db.'
state: healthy
changes:
  jobs:
    0:
      in_state_s: 400.0
      checkpoints:
        completed: {took_s: $remove, size_bytes: $remove, path: $remove, id: 7, age_s: 3100.0}
        failed: {id: 11, age_s: 410.0, error: Checkpoint expired before completing.}
      failures:
      - {age_s: 410.0, cause: Exceeded checkpoint tolerable failure threshold.}
      pressure: {percent: 98.0, held_s: 350.0, task: Source, busiest: 'Sink: db'}
checks:
  FLINK_CHECKPOINT_SLOW:
    severity: critical
    objects: [orders]
    causes: [flink.slow_checkpoint.backpressure]
