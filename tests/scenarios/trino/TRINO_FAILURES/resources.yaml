description: 'X: 10 queries.'
state: healthy_3
changes:
  ended:
    total: 100
    failures:
    - {name: X, type: INSUFFICIENT_RESOURCES, count: 10}
checks:
  TRINO_FAILURES:
    severity: warning
    objects: [X]
    causes: [trino.error.resources]
