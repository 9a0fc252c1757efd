description: The user's limit is reached.
state: healthy
changes:
  queues:
    2: {share_percent: 5.0, user_limit_factor: 1.0}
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
    causes: [yarn.pending.user_limit, yarn.pending.largest_app]
