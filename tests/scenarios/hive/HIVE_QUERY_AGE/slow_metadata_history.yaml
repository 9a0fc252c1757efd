description: Several finished metadata statements took over a minute.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q0, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 200.0}
      - {id: q1, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 200.0}
      - {id: q2, state: RUNNING, user: etl, sql: DROP TABLE shop.t, elapsed_s: 200.0}
checks:
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.slow_metadata]
