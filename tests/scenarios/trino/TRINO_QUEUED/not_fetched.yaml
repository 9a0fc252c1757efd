description: 'ann: 1 query waits, up to 3 m 20 s; 5 running, of which 5 only wait for their clients; the oldest is q0
  of an unknown user (superset), finishing for 4 m 40 s.'
source: https://github.com/stackabletech/superset-operator/issues/661
state: healthy_3
changes:
  queries:
  - {id: q0, state: FINISHING, source: superset, group: ann, kind: SELECT, elapsed_s: 280.0}
  - {id: q1, state: FINISHING, source: superset, group: ann, kind: SELECT, elapsed_s: 280.0}
  - {id: q2, state: FINISHING, source: superset, group: ann, kind: SELECT, elapsed_s: 280.0}
  - {id: q3, state: FINISHING, source: superset, group: ann, kind: SELECT, elapsed_s: 280.0}
  - {id: q4, state: FINISHING, source: superset, group: ann, kind: SELECT, elapsed_s: 280.0}
  - {id: w, state: QUEUED, group: ann, elapsed_s: 200.0}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [ann]
    causes: [trino.queue.not_fetched]
