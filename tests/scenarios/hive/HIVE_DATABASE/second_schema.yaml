description: The database has metastore tables in a schema that bdops does not read.
state: healthy
changes:
  servers:
    1:
      conf: {hive.metastore.schema.verification: 'true'}
  site_files:
  - {name: prod/hive/node2/metastore, path: /etc/hive/conf/hive-site.xml, database: same, url: 'jdbc:postgresql://localhost/metastore',
    schema: hms}
  database:
    rows: $remove
    where: db
    schemas: {hms: true, public: false}
  schema_versions: [1.2.0]
checks:
  HIVE_DATABASE:
    severity: ok
    objects: []
    causes: [hive.database.other_schemas]
