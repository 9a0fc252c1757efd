description: A finished statement took hours.
state: healthy
changes:
  servers:
    3:
      history:
      - {id: q7, state: FINISHED, elapsed_s: 14400.0, ended_at: '2026-12-26T03:26:16.890572Z'}
checks:
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.took_long]
