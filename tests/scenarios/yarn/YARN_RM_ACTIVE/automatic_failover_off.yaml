description: Automatic failover is off.
state: healthy
changes:
  managers:
    0: {zookeeper: Could not find leader elector. Verify both HA and automatic failover are enabled.}
    1: {ha_state: standby, zookeeper: Could not find leader elector. Verify both HA and automatic failover are enabled.}
checks:
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.rm.activate_by_hand]
