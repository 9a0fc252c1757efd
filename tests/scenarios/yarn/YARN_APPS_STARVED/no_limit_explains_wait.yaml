description: No limit explains the wait.
state: healthy
changes:
  apps:
    0:
      age_s: 7200.0
      containers: 1
      wants:
      - {count: 3, mb: 1024, cores: 1}
checks:
  YARN_APPS_STARVED:
    severity: warning
    objects: [application_1798253865690_0001]
    causes: [yarn.pending.unknown]
