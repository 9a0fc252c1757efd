description: A single failure is only a notice.
state: healthy
changes:
  servers:
    3:
      history:
      - {id: q, state: ERROR, ended_at: '2026-12-26T03:26:16.890572Z', error: 'OddException: deep'}
checks:
  HIVE_QUERIES_FAILING:
    severity: ok
    objects: []
    causes: [hive.failures.recent]
