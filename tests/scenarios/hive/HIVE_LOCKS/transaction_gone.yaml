description: A blocking lock belongs to a transaction that is no longer open.
state: healthy
changes:
  locks:
  - {id: 1, table: a.t, transaction: 5, acquired_at: '2026-12-26T01:26:16.890572Z'}
  - {id: 2, table: a.t, waits: true, blocked_by: 1}
checks:
  HIVE_LOCKS:
    severity: critical
    objects: [a.t]
    causes: [hive.locks.transaction_gone]
