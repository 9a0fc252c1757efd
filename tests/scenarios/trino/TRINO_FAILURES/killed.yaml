description: Most queries end with the user error ADMINISTRATIVELY_KILLED.
state: healthy_3
changes:
  ended:
    total: 50
    failures:
    - {name: ADMINISTRATIVELY_KILLED, type: USER_ERROR, count: 40}
checks:
  TRINO_FAILURES:
    severity: ok
    objects: []
    causes: [trino.error.killed]
