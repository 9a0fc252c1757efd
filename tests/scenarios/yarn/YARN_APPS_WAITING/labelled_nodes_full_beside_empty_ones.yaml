description: Labelled nodes are full beside empty ones.
source: https://repost.aws/ja/knowledge-center/emr-troubleshoot-stuck-yarn-application
state: healthy
changes:
  nodes:
    0:
      labels: [CORE]
      used_mb: 4096
      free_mb: 0
    1: {used_mb: 0, free_mb: 4096}
    2: {used_mb: 0, free_mb: 4096}
    3: {used_mb: 0, free_mb: 4096}
  apps:
  - {id: application_1_0001, state: RUNNING, queue: root.default, containers: 4, used_mb: 4096}
  - id: application_1_0002
    state: ACCEPTED
    queue: root.default
    age_s: 1800.0
    label: CORE
    containers: 0
    wants:
    - {count: 1, mb: 2048, label: CORE}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_memory, yarn.pending.unlabelled_nodes_free, yarn.pending.largest_app]
