description: The counter of table IDs is behind the IDs in use.
state: healthy
changes:
  counters:
  - {name: one, table: TBLS, next_id: 11, taken: 20}
checks:
  HIVE_DATABASE:
    severity: warning
    objects: ['127.175.1.1:5433/metastore']
    causes: [hive.database.counter_behind]
