description: Log aggregation failed.
state: healthy_2
changes:
  ended:
    count: 40
    without_logs: [application_1_0009]
checks:
  YARN_APPS_FAILING:
    severity: ok
    objects: []
    causes: [yarn.app.log_aggregation_failed]
