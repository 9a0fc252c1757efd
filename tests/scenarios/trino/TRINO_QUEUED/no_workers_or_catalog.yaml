description: In all, 2 queries wait, up to 1 m 40 s; 2 wait for workers or for their catalog lake.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries:
    2: $remove
    3: $remove
    4: $remove
    5: $remove
    6: $remove
    7: $remove
    8: $remove
    0: {state: WAITING_FOR_RESOURCES, elapsed_s: 100.0, cpu_s: 300.0}
    1: {state: WAITING_FOR_RESOURCES, elapsed_s: 100.0, cpu_s: 300.0}
checks:
  TRINO_QUEUED:
    severity: ok
    objects: []
    causes: [trino.queue.no_workers_or_catalog]
