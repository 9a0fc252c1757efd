description: Two ResourceManagers are active.
state: healthy
changes:
  managers:
    0: {ha_state: active}
checks:
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.rm.two_active]
