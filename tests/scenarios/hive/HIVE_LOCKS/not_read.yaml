description: Locks that could not be read are unknown, not absent.
state: healthy
changes: {locks: $remove}
checks:
  HIVE_LOCKS:
    severity: unknown
    objects: []
    causes: [check.query_failed]
