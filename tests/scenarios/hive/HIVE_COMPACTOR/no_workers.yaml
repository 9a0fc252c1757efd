description: No server has compaction workers.
state: healthy
changes:
  servers:
    2:
      conf: {hive.compactor.worker.threads: '0'}
    3:
      conf: {hive.compactor.worker.threads: '0'}
checks:
  HIVE_COMPACTOR:
    severity: critical
    objects: [workers]
    causes: [hive.compactor.no_workers]
