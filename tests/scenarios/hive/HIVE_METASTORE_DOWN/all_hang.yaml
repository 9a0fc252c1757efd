description: All metastores time out at once.
source: https://github.com/nexr/RHive/issues/20
state: healthy
changes:
  servers:
    0: {failure: silent, error: no answer}
    1: {failure: silent, error: no answer}
checks:
  HIVE_METASTORE_DOWN:
    severity: critical
    objects: [prod/hive/node1/metastore, prod/hive/node2/metastore]
    causes: [hive.metastore.all_hang, hive.metastore.hangs]
