description: All metastores are slow while the database reads partitions.
source: https://github.com/trinodb/trino/issues/19420
state: healthy
changes:
  servers:
    0: {canary_ms: 6000.0}
    1: {canary_ms: 6000.0}
  database_load:
    connections: 20
    most_connections: 151
    long_running: 1
    longest:
    - {pid: 7, user: hive, address: node1, elapsed_s: 40.0, sql: 'delete from "PARTITION_PARAMS" where "PART_ID" in (?)'}
checks:
  HIVE_METASTORE_SLOW:
    severity: warning
    objects: [prod/hive/node1/metastore, prod/hive/node2/metastore]
    causes: [hive.database.long_partition_query]
