description: A statement has been compiling for 20 minutes.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q7, state: RUNNING, elapsed_s: 1200.0, stage: compiling}
checks:
  HIVE_QUERY_AGE:
    severity: warning
    objects: [q7]
    causes: [hive.query.compiling]
