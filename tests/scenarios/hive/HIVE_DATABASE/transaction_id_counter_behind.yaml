description: The counter of transaction IDs is behind, so queries can miss rows.
state: healthy
changes:
  counters:
  - {name: one, table: TXNS, next_id: 11, taken: 1000000000}
checks:
  HIVE_DATABASE:
    severity: critical
    objects: ['127.175.1.1:5433/metastore']
    causes: [hive.database.counter_behind]
