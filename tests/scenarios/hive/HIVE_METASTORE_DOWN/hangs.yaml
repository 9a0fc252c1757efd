description: A metastore accepts connections but does not respond.
source: https://github.com/StarRocks/starrocks/issues/10103
state: healthy
changes:
  servers:
    0: {canary_ms: $remove, failure: silent, error: no answer}
checks:
  HIVE_METASTORE_DOWN:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.metastore.hangs]
