description: 'clicks (application_1_0002): it waits in YARN: Queue''s AM resource limit exceeded.'
state: healthy
changes:
  leader: $remove
  taskmanagers: $remove
  taken_at: '2027-01-10T02:43:28.451791Z'
  expected:
  - {name: prod/flink/node1/resourcemanager, host: node1, role: resourcemanager}
  declared: [counting]
  jobmanagers:
  - name: counting (application_1_0001)
    version: 2.3.0
    setup: {ha: zookeeper, ha_place: '127.164.1.1:2181,127.164.2.1:2181,127.164.3.1:2181/flink/flink', ha_storage: 'file:///lab/flink-shared/ha',
      cluster_id: flink, rpc_address: '127.164.1.1:6123', heartbeat_s: 2.0, savepoint_dir: 'file:///lab/flink-shared/savepoints'}
    port_shut: 'connection refused: nothing listens there (http://127.0.0.1:1)'
  - {name: clicks (application_1_0002), answers: false, error: 'it waits in YARN: Queue''s AM resource limit exceeded.'}
  jobs:
  - id: '33333333333333333333333333333333'
    name: counting
    says_streaming: true
    age_s: 5.291
    in_state_s: 4.911
    tasks: 4
    tasks_running: 4
    checkpoints:
      interval_s: 2.0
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
    pressure: {percent: 50.8, held_s: 6.89, task: 'Source: numbers', busiest: 'tally -> Sink: Writer'}
    vertices:
    - {name: 'Source: numbers', running_s: 29.541, read: 0, written: 7187}
    - {name: gaps, parallelism: 2, running_s: 29.54, read: 5432, written: 5432}
    - {name: 'tally -> Sink: Writer', running_s: 29.539, read: 2656, written: 0}
    jobmanager: counting (application_1_0001)
  - {id: '22222222222222222222222222222222', name: counting, state: FAILED, says_streaming: true, age_s: 19.789, in_state_s: 19.668,
    jobmanager: counting (application_1_0001)}
  - {id: 0cc31899699c151122efe63332770d8a, name: counting, state: FINISHED, says_streaming: true, age_s: 73.102, in_state_s: 24.412,
    tasks: 4, tasks_finished: 4, jobmanager: counting (application_1_0001)}
  stuck_results: ['22222222222222222222222222222222']
checks:
  FLINK_JOBMANAGER:
    severity: critical
    objects: [clicks (application_1_0002)]
    causes: [flink.jobmanager.waits_in_yarn]
