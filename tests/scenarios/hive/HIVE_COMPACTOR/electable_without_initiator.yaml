description: A metastore that can be elected leader has the initiator off.
state: healthy
changes:
  servers:
    0:
      conf: {metastore.housekeeping.leader.election: lock}
    1:
      conf: {hive.compactor.initiator.on: 'true', metastore.housekeeping.leader.election: lock}
checks:
  HIVE_COMPACTOR:
    severity: warning
    objects: [election]
    causes: [hive.compactor.off_in_electable]
