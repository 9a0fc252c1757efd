description: No metastore runs the initiator.
source: https://github.com/TOSIT-IO/tdp-collection/issues/797
state: healthy
changes:
  servers:
    0:
      conf: {hive.compactor.initiator.on: 'false'}
checks:
  HIVE_COMPACTOR:
    severity: critical
    objects: [initiator]
    causes: [hive.compactor.initiator_off]
