description: A standby cannot recover its state.
state: healthy
changes:
  managers:
    1: {ha_state: standby}
  logs:
  - name: prod/yarn/node1/resourcemanager
    lines: [ERROR Failed to load/recover state, java.lang.NullPointerException]
checks:
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.state_recovery_failed]
  YARN_SERVER_LOG:
    severity: warning
    objects: [node1/resourcemanager]
    causes: [yarn.state_recovery_failed]
