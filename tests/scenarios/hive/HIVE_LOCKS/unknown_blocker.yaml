description: A lock waits, and no earlier conflicting lock is visible.
state: healthy
changes:
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, user: etl, started_at: '2026-12-26T03:25:46.890572Z'}
  locks:
  - {id: 5, table: shop.t, waits: true, only_reads: true, user: etl, host: old, transaction: 7}
  - {id: 9, table: shop.t, user: ann, host: new, acquired_at: '2026-12-26T03:25:16.890572Z'}
checks:
  HIVE_LOCKS:
    severity: ok
    objects: []
    causes: [hive.locks.waiting]
