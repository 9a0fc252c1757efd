description: A lock still waits for one that has been released.
source: https://github.com/trinodb/trino/issues/11798
state: healthy
changes:
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, user: etl, started_at: '2026-12-24T03:26:16.890572Z'}
  locks:
  - {id: 5, table: shop.t, waits: true, only_reads: true, user: etl, host: old, transaction: 7, blocked_by: 4}
  - {id: 9, table: shop.t, only_reads: true, user: ann, host: new, acquired_at: '2026-12-26T03:25:16.890572Z'}
checks:
  HIVE_LOCKS:
    severity: warning
    objects: [shop.t]
    causes: [hive.locks.abandoned]
