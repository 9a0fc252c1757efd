description: A queue is below its limits while a query hangs in planning.
state: healthy_4
changes:
  queries:
  - {id: q1, state: PLANNING, group: all, elapsed_s: 900.0}
  - {id: q2, state: QUEUED, group: all, elapsed_s: 900.0}
  groups:
  - {name: all, admits: true, running: 1, most_running: 5}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [all]
    causes: [trino.queue.planning_hangs]
