description: A server without a statement list reports failures in its counters.
source: https://blog.csdn.net/lvzhuyiyi/article/details/53910668
state: healthy
changes:
  servers:
    2: {canary_ms: $remove, sessions: $remove, queries: $remove, history: $remove, failure: silent, error: no answer,
      web_error: connection refused}
checks:
  HIVE_QUERIES_FAILING:
    severity: warning
    objects: [prod/hive/node3/hiveserver2]
    causes: [hive.queries_failing]
