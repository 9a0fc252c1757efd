description: The initiator is enabled only in a metastore that is not the housekeeping leader.
state: healthy
changes:
  servers:
    0:
      conf: {metastore.housekeeping.leader.hostname: gone}
    1:
      conf: {metastore.housekeeping.leader.hostname: gone}
checks:
  HIVE_COMPACTOR:
    severity: critical
    objects: [initiator]
    causes: [hive.compactor.not_on_leader]
