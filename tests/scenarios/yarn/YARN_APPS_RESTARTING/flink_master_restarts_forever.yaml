description: A Flink master restarts forever.
source: https://github.com/apache/flink/pull/26809
state: healthy
changes:
  apps:
    0: {age_s: 7200.0, attempt_age_s: 12.0, restarts: 60}
checks:
  YARN_APPS_RESTARTING:
    severity: warning
    objects: [application_1798253865690_0001]
    causes: [yarn.app.restarted]
