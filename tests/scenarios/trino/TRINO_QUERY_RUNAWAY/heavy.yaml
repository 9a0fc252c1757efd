description: 'q1: of an unknown user, running for 1 h 23 m, CPU 2 h 30 m.'
state: healthy_3
changes:
  queries:
  - {id: q1, state: RUNNING, kind: SELECT, elapsed_s: 5000.0, cpu_s: 9000.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: warning
    objects: [q1]
    causes: [trino.query.heavy]
