description: The free node is draining.
state: healthy_2
changes:
  totals: {used_mb: 212992, apps_running: 0}
  nodes:
    0: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
    1: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
    2: {containers: 16, used_mb: 65536, free_mb: 0, free_cores: 0, used_cores: 16}
    3: {state: DECOMMISSIONING}
  queues:
    0: {used_percent: 81.25}
  apps:
    0: {id: application_1_0002, state: ACCEPTED, name: job2, diagnostics: 'Application is Activated, waiting for resources
        to be assigned for AM.', containers: 0, used_mb: 0}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_memory, yarn.pending.nodes_draining]
