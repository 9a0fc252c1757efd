description: A server is running but cannot open sessions.
state: healthy
changes:
  servers:
    3: {failure: error, error: 'Failed to open new session: null'}
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.server.returns_errors]
