description: orders restarted 1 m 40 s ago, because a TaskManager was shut down.
state: healthy
changes:
  jobs:
    0:
      failures:
      - {age_s: 100.0, cause: 'FlinkExpectedException: The TaskExecutor is shutting down.', planned: true}
      - {age_s: 100.0, cause: 'FlinkExpectedException: The TaskExecutor is shutting down.', planned: true}
checks:
  FLINK_JOB_RESTARTING:
    severity: ok
    objects: []
    causes: [flink.restarts.taskmanager_stopped]
