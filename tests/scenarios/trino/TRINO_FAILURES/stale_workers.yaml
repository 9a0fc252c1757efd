description: 'GENERIC_INTERNAL_ERROR: 18 queries: arraycopy: last source index 890 out of bounds for byte[767].'
source: https://github.com/trinodb/trino/issues/27431
state: healthy_4
changes:
  servers:
    0: {uptime_s: 600.0}
    1: {uptime_s: 86400.0}
    2: {uptime_s: 86400.0}
  queries: []
  ended:
    total: 20
    failures:
    - {name: GENERIC_INTERNAL_ERROR, type: INTERNAL_ERROR, count: 18, message: 'arraycopy: last source index 890 out of
        bounds for byte[767]'}
checks:
  TRINO_FAILURES:
    severity: critical
    objects: [GENERIC_INTERNAL_ERROR]
    causes: [trino.failures.stale_workers]
