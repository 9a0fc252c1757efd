description: All are standby for an unknown reason.
state: healthy
changes:
  managers:
    0: {zookeeper: $remove}
    1: {zookeeper: $remove, ha_state: standby}
checks:
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.rm_active]
