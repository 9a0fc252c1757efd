description: More statements run than the Tez pool has sessions.
state: healthy
changes:
  servers:
    3:
      conf: {hive.server2.tez.initialize.default.sessions: 'true', hive.server2.tez.default.queues: etl}
      queries:
      - {id: q0, state: RUNNING, user: etl, sql: SELECT count(*) FROM t, elapsed_s: 200.0}
      - {id: q1, state: RUNNING, user: etl, sql: SELECT count(*) FROM t, elapsed_s: 200.0}
checks:
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.tez_pool]
