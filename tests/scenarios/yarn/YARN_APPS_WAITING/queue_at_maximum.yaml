description: The queue is at its maximum.
source: https://github.com/apache/kyuubi/issues/1039
state: healthy
changes:
  queues:
    1: {most_percent: 30.0, used_percent: 30.0, used_mb: 2457}
  apps:
  - {id: application_1_9, state: ACCEPTED, user: ann, queue: root.batch, age_s: 4000.0, diagnostics: 'Application is Activated,
      waiting for resources to be assigned for AM. Queue''s Absolute capacity = 30.0 % ; Queue''s Absolute used capacity
      = 30.0 % ; Queue''s Absolute max capacity = 30.0 % ; '}
checks:
  YARN_APPS_WAITING:
    severity: critical
    objects: [root.batch]
    causes: [yarn.pending.queue_full]
