description: node1 started 2 m ago.
state: healthy_3
changes:
  servers:
    0: {uptime_s: 90000.0}
    1: {uptime_s: 120.0}
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.worker.restarted]
