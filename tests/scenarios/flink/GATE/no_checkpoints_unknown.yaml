description: The safety check answers `unknown` under FLINK_NO_CHECKPOINTS for the instances that the rule protects.
state: healthy
changes:
  jobs:
  - id: '33333333333333333333333333333333'
    name: counting
    batch: true
    age_s: 5.291
    in_state_s: 4.911
    tasks: 4
    tasks_running: 2
    tasks_created: 2
    checkpoints:
      timeout_s: 20.0
      completed: {id: 23, age_s: 0.91, took_s: 0.029, size_bytes: 2671, path: 'file:/lab/flink-shared/checkpoints/33333333333333333333333333333333/chk-23'}
      failed: {id: 24, age_s: 0.0, took_s: 20.007, size_bytes: 2413, error: Checkpoint expired before completing.}
      restored: {id: 20, age_s: 5.215, path: 'file:/lab/flink-shared/savepoints/savepoint-0cc318-f400aace908a', is_savepoint: true}
      running: {id: 25, age_s: 0.0, took_s: 0.045, size_bytes: 1305}
      retained: false
      count_begun: 6
      count_failed: 2
    failures:
    - age_s: 47.198
      cause: 'FlinkExpectedException: The TaskExecutor is shutting down.'
      outer: []
      task: 'Source: numbers (1/1)'
      taskmanager: 127.164.3.1:6122-23baed
      planned: true
      calls: []
    - age_s: 52.94
      cause: 'IllegalStateException: a record that the job cannot read'
      outer: []
      task: 'tally -> Sink: Writer (1/1)'
      taskmanager: 127.164.3.1:6122-23baed
      calls: []
    - age_s: 55.088
      cause: 'IllegalStateException: a record that the job cannot read'
      outer: []
      task: 'tally -> Sink: Writer (1/1)'
      taskmanager: 127.164.3.1:6122-23baed
      calls: []
    - age_s: 57.282
      cause: 'IllegalStateException: a record that the job cannot read'
      outer: []
      task: 'tally -> Sink: Writer (1/1)'
      taskmanager: 127.164.3.1:6122-23baed
      calls: []
    - age_s: 59.482
      cause: 'IllegalStateException: a record that the job cannot read'
      outer: []
      task: 'tally -> Sink: Writer (1/1)'
      taskmanager: 127.164.3.1:6122-23baed
      calls: []
gate:
  prod/flink/node1/jobmanager: [unknown, FLINK_LOCAL_STATE, FLINK_NO_CHECKPOINTS]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [ok]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [unknown, FLINK_LOCAL_STATE, FLINK_NO_CHECKPOINTS, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
