description: 'orders had 2 restarts within a day, the last 8 h 20 m ago: IOException: Connection reset by peer.'
state: healthy
changes:
  jobs:
    0:
      failures:
      - {age_s: 30000.0, cause: 'IOException: Connection reset by peer'}
      - {age_s: 30000.0, cause: 'IOException: Connection reset by peer'}
checks:
  FLINK_JOB_RESTARTING:
    severity: ok
    objects: []
    causes: [flink.restarts.earlier]
