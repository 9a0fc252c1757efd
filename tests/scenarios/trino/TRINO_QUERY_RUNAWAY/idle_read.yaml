description: q1 of an unknown user, running for 15 m, CPU 500 ms; it has used almost no CPU.
state: healthy_3
changes:
  queries:
  - {id: q1, state: RUNNING, kind: SELECT, elapsed_s: 900.0, cpu_s: 0.5}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.idle_read]
