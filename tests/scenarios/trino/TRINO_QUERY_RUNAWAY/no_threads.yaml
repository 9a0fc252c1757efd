description: q0 of an unknown user, running for 25 m, CPU 20 s; it has used almost no CPU.
source: https://github.com/trinodb/trino/issues/21512
state: healthy_4
changes:
  queries:
  - {id: q0, state: RUNNING, group: global, kind: SELECT, elapsed_s: 1500.0, cpu_s: 20.0, running_drivers: 0, queued_drivers: 200}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.no_threads]
