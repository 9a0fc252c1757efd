description: 'node2: it is SHUTTING_DOWN.'
source: https://github.com/trinodb/trino/issues/18329
state: healthy_4
changes:
  servers:
    2: {state: SHUTTING_DOWN, draining_s: 25200.0}
  nodes:
    2: {state: shutting_down}
  queries: []
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node2]
    causes: [trino.server.draining]
