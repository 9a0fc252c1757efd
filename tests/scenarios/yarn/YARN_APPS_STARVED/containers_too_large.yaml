description: The containers are too large.
state: healthy
changes:
  apps:
    0:
      age_s: 7200.0
      containers: 1
      wants:
      - {count: 3, mb: 4096, cores: 1}
checks:
  YARN_APPS_STARVED:
    severity: warning
    objects: [application_1798253865690_0001]
    causes: [yarn.pending.too_large]
