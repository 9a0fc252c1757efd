description: A database session blocks others.
state: healthy
changes:
  database:
    rows: $remove
    where: db
    blockers:
    - {pid: 47, waiting: 3, waited_s: 25.0}
checks:
  HIVE_DATABASE:
    severity: warning
    objects: [db]
    causes: [hive.database.blocked_by_session]
