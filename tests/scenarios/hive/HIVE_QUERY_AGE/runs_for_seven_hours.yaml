description: A statement has run for seven hours.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q7, state: RUNNING, elapsed_s: 25200.0}
checks:
  HIVE_QUERY_AGE:
    severity: warning
    objects: [q7]
    causes: [hive.query.slow]
