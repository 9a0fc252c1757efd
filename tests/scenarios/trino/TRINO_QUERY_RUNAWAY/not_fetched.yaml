description: 'q: of an unknown user, finishing for 1 h 43 m; it waits for its client.'
source: https://github.com/trinodb/trino/issues/18467
state: healthy_4
changes:
  queries:
  - {id: q, state: FINISHING, kind: SELECT, elapsed_s: 6200.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: warning
    objects: [q]
    causes: [trino.query.not_fetched]
