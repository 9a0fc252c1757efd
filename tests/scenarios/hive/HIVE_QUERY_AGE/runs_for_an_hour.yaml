description: A statement that has run for an hour is only a notice.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q7, state: RUNNING, elapsed_s: 3600.0}
checks:
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.long_running, hive.query.slow]
