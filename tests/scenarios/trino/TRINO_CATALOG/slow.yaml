description: lake took up to 4 s to list schemas.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
  catalogs:
    0: {seconds: 4.0}
checks:
  TRINO_CATALOG:
    severity: ok
    objects: []
    causes: [trino.catalog.slow]
