description: A server started a few minutes ago.
state: healthy
changes:
  servers:
    3:
      metrics: {uptime_s: 180.0}
checks:
  HIVE_SERVER_DOWN:
    severity: ok
    objects: []
    causes: [hive.server.recently_started]
