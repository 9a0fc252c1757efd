description: 'hive: it took 6 s to respond.'
state: healthy_3
changes:
  catalogs:
  - {name: hive, probe: ok, seconds: 6.0}
checks:
  TRINO_CATALOG:
    severity: warning
    objects: [hive]
    causes: [trino.catalog.source_fails]
