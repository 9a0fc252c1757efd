description: 'shop: mysql: JDBC_ERROR: Access denied for user ''x''.'
state: healthy_3
changes:
  catalogs:
  - {name: shop, connector: mysql, probe: failed, error: 'JDBC_ERROR: Access denied for user ''x'''}
checks:
  TRINO_CATALOG:
    severity: critical
    objects: [shop]
    causes: [trino.source_login_failed]
