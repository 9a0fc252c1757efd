description: USER_CANCELED ended 40 queries.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
  ended:
    total: 50
    failures:
    - {name: USER_CANCELED, type: USER_ERROR, count: 40}
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.error.cancelled]
