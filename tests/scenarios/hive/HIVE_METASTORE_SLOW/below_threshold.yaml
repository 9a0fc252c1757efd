description: Latency below the threshold is only a notice.
state: healthy
changes:
  servers:
    0: {canary_ms: 700.0}
    1: {canary_ms: 700.0}
checks:
  HIVE_METASTORE_SLOW:
    severity: ok
    objects: []
    causes: [hive.metastore.high_latency]
