description: Three queries wait for threads, and none runs.
state: healthy_4
changes:
  queries:
  - {id: q0, state: RUNNING, kind: SELECT, elapsed_s: 1500.0, cpu_s: 20.0, running_drivers: 0, queued_drivers: 200}
  - {id: q1, state: RUNNING, kind: SELECT, elapsed_s: 1500.0, cpu_s: 20.0, running_drivers: 0, queued_drivers: 200}
  - {id: q2, state: RUNNING, kind: SELECT, elapsed_s: 1500.0, cpu_s: 20.0, running_drivers: 0, queued_drivers: 200}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.workers_stalled]
