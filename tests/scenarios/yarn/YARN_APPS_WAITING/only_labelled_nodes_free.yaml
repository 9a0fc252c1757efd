description: Only labelled nodes are free.
state: healthy
changes:
  nodes:
    0:
      labels: [CORE]
      used_mb: 0
      free_mb: 4096
    1: {used_mb: 4096, free_mb: 0}
    2: {used_mb: 4096, free_mb: 0}
    3: {used_mb: 4096, free_mb: 0}
  apps:
  - {id: application_1_0001, state: RUNNING, queue: root.default, containers: 4, used_mb: 4096}
  - id: application_1_0002
    state: ACCEPTED
    queue: root.default
    age_s: 1800.0
    containers: 0
    wants:
    - {count: 1, mb: 2048}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_memory, yarn.pending.labelled_nodes_free, yarn.pending.largest_app]
