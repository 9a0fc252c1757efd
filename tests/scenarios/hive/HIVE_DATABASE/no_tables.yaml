description: The database has no metastore tables, and no metastore runs.
source: https://github.com/iflytek/datasophon/issues/135
state: healthy
changes:
  servers:
    0: {failure: refused}
    1: {failure: refused}
  database: {rows: $remove, where: 'db:5432/metastore'}
checks:
  HIVE_DATABASE:
    severity: critical
    objects: ['db:5432/metastore']
    causes: [hive.database.no_tables]
