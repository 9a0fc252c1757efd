description: Most queries end with the user error UNKNOWN_TRANSACTION.
state: healthy_3
changes:
  ended:
    total: 50
    failures:
    - {name: UNKNOWN_TRANSACTION, type: USER_ERROR, count: 40}
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.error.transaction]
