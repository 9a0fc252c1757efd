description: The coordinator announces a loopback address.
state: healthy_3
changes:
  nodes:
    0: {uri: 'http://127.0.0.1:8080'}
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.worker.loopback]
