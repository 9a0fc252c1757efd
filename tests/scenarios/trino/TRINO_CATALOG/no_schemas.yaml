description: No schema is visible in lake.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
  catalogs:
    0: {schemas: 1}
checks:
  TRINO_CATALOG:
    severity: ok
    objects: []
    causes: [trino.catalog.no_schemas]
