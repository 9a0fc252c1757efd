description: One metastore is slow and the other is fast.
state: healthy
changes:
  servers:
    0: {canary_ms: 1500.0}
checks:
  HIVE_METASTORE_SLOW:
    severity: warning
    objects: [prod/hive/node1/metastore]
    causes: [hive.metastore.only_one_slow]
