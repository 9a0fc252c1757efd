description: Many statements are slow because one uses all of YARN.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q0, state: RUNNING, sql: SELECT 1, elapsed_s: 10800.0}
      - {id: q1, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q2, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q3, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q4, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q5, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q6, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q7, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q8, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q9, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q10, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q11, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
      - {id: q12, state: RUNNING, sql: SELECT 1, elapsed_s: 900.0}
checks:
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.long_running, hive.query.slow, hive.query.many_slow]
