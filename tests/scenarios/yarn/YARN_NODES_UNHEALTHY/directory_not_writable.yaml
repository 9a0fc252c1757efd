description: A directory is not writable.
state: healthy
changes:
  nodes:
    0: {state: UNHEALTHY, health: '1/1 local-dirs have errors: [ /a : Directory is not writable: /a ]'}
checks:
  YARN_NODES_UNHEALTHY:
    severity: warning
    objects: [node1]
    causes: [yarn.health.directory_unusable]
