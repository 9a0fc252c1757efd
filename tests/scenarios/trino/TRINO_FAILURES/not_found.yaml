description: Most queries end with the user error TABLE_NOT_FOUND.
state: healthy_3
changes:
  ended:
    total: 50
    failures:
    - {name: TABLE_NOT_FOUND, type: USER_ERROR, count: 40}
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.error.not_found]
