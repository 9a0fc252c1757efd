description: Hourly runs pile up.
state: healthy_2
changes:
  totals: {apps_running: 4}
  apps:
    0: {name: hourly, age_s: 3600.0}
    1: {id: application_1_0002, state: RUNNING, name: hourly, user: etl, queue: root.default, kind: SPARK, age_s: 7200.0,
      node: node1.lab.test, containers: 4, used_mb: 16384}
    2: {id: application_1_0003, state: RUNNING, name: hourly, user: etl, queue: root.default, kind: SPARK, age_s: 10800.0,
      node: node1.lab.test, containers: 4, used_mb: 16384}
    3: {id: application_1_0004, state: RUNNING, name: hourly, user: etl, queue: root.default, kind: SPARK, age_s: 14400.0,
      node: node1.lab.test, containers: 4, used_mb: 16384}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.duplicates]
