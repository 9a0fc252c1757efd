description: 'REMOTE_TASK_ERROR: 14 queries.'
state: healthy_3
changes:
  ended:
    total: 20
    failures:
    - {name: REMOTE_TASK_ERROR, type: EXTERNAL, count: 14}
checks:
  TRINO_FAILURES:
    severity: critical
    objects: [REMOTE_TASK_ERROR]
    causes: [trino.no_answer]
