description: Only the `system` catalog is visible.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
  catalogs: []
checks:
  TRINO_CATALOG:
    severity: ok
    objects: []
    causes: [trino.catalog.none]
