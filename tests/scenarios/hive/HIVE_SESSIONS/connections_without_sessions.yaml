description: Most connections have no session.
state: healthy
changes:
  servers:
    3:
      metrics: {connections: 27}
checks:
  HIVE_SESSIONS:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.sessions.connections_without_session]
