description: 'orders: not running: CANCELED 1 d ago.'
state: healthy
changes:
  jobmanagers:
    0:
      setup: {ha: $remove, ha_place: $remove, ha_storage: $remove}
    1:
      setup: {ha: $remove, ha_place: $remove, ha_storage: $remove}
  jobs:
    0: {state: CANCELED}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.job.cancelled]
