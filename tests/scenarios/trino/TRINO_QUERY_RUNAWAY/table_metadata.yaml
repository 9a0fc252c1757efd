description: 'q1: of an unknown user, running for 8 h, CPU 20 s; it has used almost no CPU.'
source: https://github.com/operate-first/support/issues/1118
state: healthy_4
changes:
  queries:
  - {id: q1, state: RUNNING, group: global, kind: SELECT, sql: SELECT * FROM information_schema.columns WHERE table_name
      = 'orders', elapsed_s: 28800.0, cpu_s: 20.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: warning
    objects: [q1]
    causes: [trino.query.table_metadata]
