description: Idle masters hold memory.
state: healthy_2
changes:
  totals: {apps_running: 20}
  apps:
  - {id: application_1_0000, state: RUNNING, name: job0, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0001, state: RUNNING, name: job1, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0002, state: RUNNING, name: job2, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0003, state: RUNNING, name: job3, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0004, state: RUNNING, name: job4, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0005, state: RUNNING, name: job5, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0006, state: RUNNING, name: job6, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0007, state: RUNNING, name: job7, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0008, state: RUNNING, name: job8, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0009, state: RUNNING, name: job9, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0010, state: RUNNING, name: job10, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0011, state: RUNNING, name: job11, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0012, state: RUNNING, name: job12, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0013, state: RUNNING, name: job13, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0014, state: RUNNING, name: job14, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0015, state: RUNNING, name: job15, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0016, state: RUNNING, name: job16, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0017, state: RUNNING, name: job17, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0018, state: RUNNING, name: job18, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
  - {id: application_1_0019, state: RUNNING, name: job19, user: etl, queue: root.default, kind: SPARK, age_s: 86400.0,
    node: node1.lab.test, containers: 1, used_mb: 4096}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.idle_masters]
