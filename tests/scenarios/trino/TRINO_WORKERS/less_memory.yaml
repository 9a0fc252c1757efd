description: node3 has 3.0 GiB for queries and others have 10.0 GiB, so it fills first.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3:
      memory: {max_bytes: 3221225472, reserved_bytes: 0}
      cpu_percent: 30.0
    4: {cpu_percent: 30.0}
  queries: []
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.worker.less_memory]
