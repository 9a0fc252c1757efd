description: Hidden applications fill the cluster.
source: https://github.com/flokkr/runtime-compose/issues/1
state: healthy
changes:
  nodes:
    0:
      labels: [CORE]
      used_mb: 4096
      free_mb: 0
    1: {used_mb: 3072, free_mb: 1024}
    2: {used_mb: 3072, free_mb: 1024}
    3: {used_mb: 3072, free_mb: 1024}
  apps:
  - id: application_1_0002
    state: RUNNING
    queue: root.default
    age_s: 1800.0
    containers: 1
    wants:
    - {count: 1, mb: 2048}
checks:
  YARN_APPS_STARVED:
    severity: warning
    objects: [application_1_0002]
    causes: [yarn.pending.no_memory]
