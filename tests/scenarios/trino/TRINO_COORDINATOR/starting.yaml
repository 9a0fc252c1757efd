description: The coordinator has been starting for 20 seconds.
state: healthy_3
changes:
  servers:
    0: {starting: true, uptime_s: 20.0}
checks:
  TRINO_COORDINATOR:
    severity: critical
    objects: [node0]
    causes: [trino.server.starting]
