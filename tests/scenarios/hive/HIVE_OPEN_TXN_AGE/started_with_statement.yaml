description: A transaction began at the same time as a statement of its user.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q0, state: FINISHED, user: etl, sql: DROP TABLE shop.t, elapsed_s: 18000.0}
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, user: etl, started_at: '2026-12-25T22:26:16.890572Z'}
checks:
  HIVE_OPEN_TXN_AGE:
    severity: ok
    objects: []
    causes: [hive.txn.long_open, hive.txn.maybe_of_statement]
