description: All metastores are slow, with no further evidence.
source: https://toymoban.com/news/detail-722695.html
state: healthy
changes:
  servers:
    0: {canary_ms: 7000.0}
    1: {canary_ms: 7000.0}
checks:
  HIVE_METASTORE_SLOW:
    severity: warning
    objects: [prod/hive/node1/metastore, prod/hive/node2/metastore]
    causes: [hive.metastore_slow]
