description: bdops cannot log in to the database.
state: healthy
changes:
  site_files:
  - {name: prod/hive/node2/metastore, path: /etc/hive/conf/hive-site.xml, login: same}
  database: {rows: $remove, where: db, failure: ours, error: 'FATAL:  SASL authentication failed'}
checks:
  HIVE_DATABASE:
    severity: unknown
    objects: [db]
    causes: [hive.database.login_failed]
