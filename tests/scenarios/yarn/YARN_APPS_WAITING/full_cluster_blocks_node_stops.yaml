description: A full cluster blocks node stops.
state: healthy_2
changes:
  totals: {used_mb: 163840, apps_running: 0}
  nodes:
    0: {containers: 10, used_mb: 40960, free_mb: 24576, free_cores: 6, used_cores: 10}
    1: {containers: 10, used_mb: 40960, free_mb: 24576, free_cores: 6, used_cores: 10}
    2: {containers: 10, used_mb: 40960, free_mb: 24576, free_cores: 6, used_cores: 10}
    3: {containers: 10, used_mb: 40960, free_mb: 24576, free_cores: 6, used_cores: 10}
  queues:
    0: {used_percent: 62.5}
  apps:
    0:
      id: application_1_0002
      state: ACCEPTED
      name: job2
      diagnostics: Application is Activated, waiting for resources to be assigned for AM.
      containers: 0
      used_mb: 0
      wants:
      - {count: 9, mb: 30720}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_memory]
gate:
  prod/yarn/node1/resourcemanager: [ok]
  prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node2/resourcemanager: [ok]
  prod/yarn/node2/nodemanager: [ok]
  prod/yarn/node3/nodemanager: [ok]
  prod/yarn/node4/nodemanager: [ok]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [refuse, YARN_ROOM]
