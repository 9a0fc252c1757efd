description: Two metastores run the initiator.
state: healthy
changes:
  servers:
    1:
      conf: {hive.compactor.initiator.on: 'true'}
checks:
  HIVE_COMPACTOR:
    severity: warning
    objects: [initiator]
    causes: [hive.compactor.several_initiators]
