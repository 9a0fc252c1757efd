description: The metastore that ran the initiator is down.
state: healthy
changes:
  servers:
    0: {canary_ms: $remove, conf: $remove, failure: refused, error: connection refused}
checks:
  HIVE_COMPACTOR:
    severity: unknown
    objects: []
    causes: [check.query_failed]
  HIVE_METASTORE_DOWN:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.metastore.not_listening, hive.metastore.other_is_up]
