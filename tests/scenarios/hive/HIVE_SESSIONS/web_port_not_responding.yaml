description: Metrics are unknown, not zero, when the web port does not respond.
state: healthy
changes:
  servers:
    3: {conf: $remove, metrics: $remove, sessions: $remove, queries: $remove, history: $remove, web_error: 'no'}
checks:
  HIVE_SESSIONS:
    severity: unknown
    objects: [prod/hive/node4/hiveserver2]
    causes: [check.query_failed]
  HIVE_COMPILE_QUEUE:
    severity: unknown
    objects: [prod/hive/node4/hiveserver2]
    causes: [check.query_failed]
  HIVE_HEAP:
    severity: unknown
    objects: [prod/hive/node4/hiveserver2]
    causes: [check.query_failed]
  HIVE_QUERIES_FAILING:
    severity: unknown
    objects: [prod/hive/node4/hiveserver2]
    causes: [check.query_failed]
