description: orders has 1 of 200 tasks left after an hour or more.
state: healthy
changes:
  jobs:
    0: {batch: true, tasks: 200, tasks_running: 1, tasks_finished: 199}
checks:
  FLINK_JOB_MISSING:
    severity: ok
    objects: []
    causes: [flink.job.stragglers]
