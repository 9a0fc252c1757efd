description: A statement has waited 20 minutes for a thread.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q7, state: PENDING, elapsed_s: 1200.0}
checks:
  HIVE_QUERY_AGE:
    severity: warning
    objects: [q7]
    causes: [hive.query.waits_for_thread]
