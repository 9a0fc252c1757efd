description: 0 of 20 queries failed in the last 5 m, not counting user errors.
state: healthy_3
changes:
  ended:
    total: 20
    failures:
    - {name: QUERY_REJECTED, type: USER_ERROR, count: 9}
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.query_rejected]
