description: 'node0: it is starting.'
state: healthy_3
changes:
  servers:
    0: {starting: true, uptime_s: 90000.0}
    1: {uptime_s: 120.0}
checks:
  TRINO_COORDINATOR:
    severity: critical
    objects: [node0]
    causes: [trino.server.start_hangs]
