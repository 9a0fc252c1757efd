description: 'QUERY_REJECTED: 18 queries.'
state: healthy_3
changes:
  ended:
    total: 20
    failures:
    - {name: QUERY_REJECTED, type: USER_ERROR, count: 18}
checks:
  TRINO_FAILURES:
    severity: warning
    objects: [QUERY_REJECTED]
    causes: [trino.query_rejected]
