description: 'node2: down.'
source: https://github.com/trinodb/trino/issues/12554
state: healthy_3
changes:
  expected:
    2: {name: prod/trino/node2, host: node2, address: node2.example.com}
  servers:
    2:
      name: prod/trino/node2
      failure: refused
      error: down
      addresses: [10.0.0.2]
  queries:
  - {id: q, state: RUNNING, elapsed_s: 1500.0, queued_s: 0.0, cpu_s: 0.01, progress_percent: 100.0}
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node2]
    causes: [trino.server.down]
