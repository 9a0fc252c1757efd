description: A forced standby keeps the lock.
source: https://github.com/apache/hadoop/pull/7992
state: healthy
changes:
  managers:
    1: {ha_state: standby}
checks:
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.rm.election_stuck]
