description: 'GENERIC_INTERNAL_ERROR ended 1 query: It broke.'
state: healthy_4
changes:
  queries: []
  ended:
    total: 20
    failures:
    - {name: GENERIC_INTERNAL_ERROR, type: INTERNAL_ERROR, count: 1, message: It broke}
    window_s: 600.0
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.error.internal]
