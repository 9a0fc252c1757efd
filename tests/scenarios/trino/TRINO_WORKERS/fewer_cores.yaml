description: node3 has 1 core and others have 16.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cores: 1, cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.worker.fewer_cores]
