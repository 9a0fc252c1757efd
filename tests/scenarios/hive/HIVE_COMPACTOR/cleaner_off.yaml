description: The initiator runs, but the cleaner is off in all metastores.
state: healthy
changes:
  servers:
    0:
      conf: {metastore.compactor.cleaner.on: 'false'}
checks:
  HIVE_COMPACTOR:
    severity: warning
    objects: [cleaner]
    causes: [hive.cleaner.off]
