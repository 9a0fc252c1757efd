description: The queue is full.
state: healthy
changes:
  queues:
    2: {most_percent: 20.0, used_percent: 20.0}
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
    causes: [yarn.pending.queue_full, yarn.pending.largest_app]
