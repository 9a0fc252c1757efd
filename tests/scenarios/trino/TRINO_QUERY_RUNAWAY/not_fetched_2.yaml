description: 3 queries of app are finished but not fetched.
source: https://github.com/trinodb/trino/issues/16397
state: healthy_4
changes:
  queries:
  - {id: q0, state: FINISHING, user: app, kind: SELECT, elapsed_s: 250.0, finishing_s: 240.0}
  - {id: q1, state: FINISHING, user: app, kind: SELECT, elapsed_s: 250.0, finishing_s: 240.0}
  - {id: q2, state: FINISHING, user: app, kind: SELECT, elapsed_s: 250.0, finishing_s: 240.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.queue.not_fetched]
