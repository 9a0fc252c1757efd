description: A later start of orders (b) failed 1 m 39 s ago, and the earlier run continues.
state: healthy
changes:
  jobs:
    1:
      id: b
      name: orders
      state: FAILED
      age_s: 100.0
      in_state_s: 99.0
      tasks: 4
      tasks_running: 4
      checkpoints:
        interval_s: 60.0
        completed: {id: 1440, age_s: 20.0, took_s: 2.5, size_bytes: 52428800, path: 'hdfs:///flink/checkpoints/0cc31899699c151122efe63332770d8a/chk-1440'}
      failures: []
      pressure: {}
      restarts: true
      parallelism: 2
checks:
  FLINK_JOB_MISSING:
    severity: ok
    objects: []
    causes: [flink.job.later_start_failed]
