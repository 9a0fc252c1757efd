description: 'q1: of an unknown user, planning for 3 m 20 s; it uses the catalog lake.'
state: healthy_3
changes:
  queries:
  - {id: q1, state: PLANNING, catalog: lake, elapsed_s: 200.0, queued_s: 0.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: warning
    objects: [q1]
    causes: [trino.query.planning]
