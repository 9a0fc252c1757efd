description: all.low uses 6.0 GiB of its 1.0 GiB.
source: https://github.com/trinodb/trino/issues/25093
state: healthy_4
changes:
  queries:
    0: {id: q0, group: all.low, elapsed_s: 30.0}
    1: {id: q1, state: RUNNING, group: all.low, elapsed_s: 30.0, memory_bytes: 1073741824}
    2: {id: q2, state: RUNNING, group: all.low, elapsed_s: 30.0, memory_bytes: 1073741824}
    3: {id: q3, state: RUNNING, group: all.low, elapsed_s: 30.0, memory_bytes: 1073741824}
    4: {id: q4, state: RUNNING, group: all.low, elapsed_s: 30.0, memory_bytes: 1073741824}
    5: {id: q5, state: RUNNING, group: all.low, elapsed_s: 30.0, memory_bytes: 1073741824}
  groups:
  - {name: all.low, admits: false, running: 6, most_running: 100, memory_bytes: 6442450944, most_memory_bytes: 1073741824}
checks:
  TRINO_QUEUED:
    severity: ok
    objects: []
    causes: [trino.queue.overdrawn]
