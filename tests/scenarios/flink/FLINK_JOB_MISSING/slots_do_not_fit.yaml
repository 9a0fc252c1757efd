description: Tasks wait although slots are free.
state: healthy
changes:
  jobs:
    0: {tasks_running: 0, tasks_waiting: 4}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.slots.do_not_fit]
