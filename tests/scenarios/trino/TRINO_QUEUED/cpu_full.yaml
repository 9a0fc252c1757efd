description: 'all: 3 queries wait, up to 11 m 40 s; all runs 5 of 5 (`hardConcurrencyLimit`); 0 running.'
state: healthy_2
changes:
  queries:
    3: $remove
    4: $remove
    5: $remove
    6: $remove
    7: $remove
    8: $remove
    0: {state: QUEUED, elapsed_s: 700.0, cpu_s: 2100.0}
    1: {state: QUEUED, elapsed_s: 700.0, cpu_s: 2100.0}
    2: {state: QUEUED, elapsed_s: 700.0, cpu_s: 2100.0}
  groups:
  - {name: all, admits: false, running: 5, most_running: 5, memory_bytes: 0, most_memory_bytes: 1073741824}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [all]
    causes: [trino.queue.cpu_full]
