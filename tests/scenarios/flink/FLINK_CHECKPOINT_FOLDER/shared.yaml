description: 'orders: shares hdfs:///flink/checkpoints/0cc31899699c151122efe63332770d8a with orders, so they can overwrite
  each other''s checkpoints.'
source: https://issues.apache.org/jira/browse/FLINK-10011
state: healthy
changes:
  jobs:
    1:
      id: 2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a2a
      name: orders
      age_s: 300.0
      in_state_s: 300.0
      tasks: 4
      tasks_running: 4
      checkpoints:
        interval_s: 60.0
        completed: {id: 1440, age_s: 20.0, took_s: 2.5, size_bytes: 52428800, path: 'hdfs:///flink/checkpoints/0cc31899699c151122efe63332770d8a/chk-1440'}
        restored: {id: 200, age_s: 300.0}
      failures: []
      pressure: {}
      restarts: true
      parallelism: 2
checks:
  FLINK_CHECKPOINT_FOLDER:
    severity: warning
    objects: [orders]
    causes: [flink.directory.shared]
