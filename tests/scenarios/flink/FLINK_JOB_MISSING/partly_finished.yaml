description: 1 of the 5 tasks of orders have finished.
state: healthy
changes:
  jobs:
    0: {tasks: 5, tasks_finished: 1}
checks:
  FLINK_JOB_MISSING:
    severity: ok
    objects: []
    causes: [flink.job.partly_finished]
