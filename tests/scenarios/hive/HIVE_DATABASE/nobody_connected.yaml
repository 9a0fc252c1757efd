description: A metastore is up, but nobody is connected to the database in the inventory.
state: healthy
changes:
  database_load: {in_use: false}
checks:
  HIVE_DATABASE:
    severity: warning
    objects: ['127.175.1.1:5433/metastore']
    causes: [hive.database.not_in_use]
