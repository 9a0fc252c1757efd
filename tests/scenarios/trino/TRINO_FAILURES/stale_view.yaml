description: Most queries end with the user error VIEW_IS_STALE.
state: healthy_3
changes:
  ended:
    total: 50
    failures:
    - {name: VIEW_IS_STALE, type: USER_ERROR, count: 40}
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.error.stale_view]
