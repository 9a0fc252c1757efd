description: 'orders: started 5 m ago without state; the earlier run, ffffffffffffffffffffffffffffffff, was FAILED after
  23 h 53 m.'
source: https://github.com/apache/flink-cdc/issues/1105
state: healthy
changes:
  jobs:
    0: {id: ffffffffffffffffffffffffffffffff, state: FAILED, in_state_s: 400.0}
    1:
      id: 0cc31899699c151122efe63332770d8a
      name: orders
      age_s: 300.0
      in_state_s: 300.0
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
  FLINK_NOT_RESTORED:
    severity: warning
    objects: [orders]
    causes: [flink.state.not_restored]
