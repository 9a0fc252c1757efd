description: A source fails with an error that no log rule knows.
state: healthy_3
changes:
  ended:
    total: 200
    failures:
    - {name: ODD_ERROR, type: EXTERNAL, count: 40}
checks:
  TRINO_FAILURES:
    severity: warning
    objects: [ODD_ERROR]
    causes: [trino.error.external]
