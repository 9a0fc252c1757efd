description: An older failure is a notice with the advice of its log rule.
state: healthy
changes:
  servers:
    3:
      history:
      - {id: q, state: ERROR, ended_at: '2026-12-26T01:26:16.890572Z', error: 'Too many counters: 121'}
checks:
  HIVE_QUERIES_FAILING:
    severity: ok
    objects: []
    causes: [hive.failures.older, hive.too_many_counters]
