description: The free memory is reserved.
state: healthy_2
changes:
  totals: {used_mb: 180224}
  nodes:
    0: {containers: 11, used_mb: 45056, free_mb: 20480, free_cores: 5, used_cores: 11}
    1: {containers: 11, used_mb: 45056, free_mb: 20480, free_cores: 5, used_cores: 11}
    2: {containers: 11, used_mb: 45056, free_mb: 20480, free_cores: 5, used_cores: 11}
    3: {containers: 11, used_mb: 45056, free_mb: 20480, free_cores: 5, used_cores: 11}
  queues:
    0: {used_percent: 68.75}
  apps:
    0: {reserved_mb: 98304}
    1:
      id: application_1_0002
      state: ACCEPTED
      name: job2
      user: etl
      queue: root.default
      kind: SPARK
      age_s: 900.0
      diagnostics: Application is Activated, waiting for resources to be assigned for AM.
      node: node1.lab.test
      containers: 0
      used_mb: 0
      wants:
      - {count: 9, mb: 2048}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.reserved]
