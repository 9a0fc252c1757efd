description: A ResourceManager is still starting.
state: healthy
changes:
  managers:
    1: {ha_state: initializing}
checks:
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.rm.starting]
