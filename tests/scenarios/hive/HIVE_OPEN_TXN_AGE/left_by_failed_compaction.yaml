description: A failed compaction left its transaction open.
source: https://github.com/apache/hive/pull/1447
state: healthy
changes:
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, user: etl, started_at: '2026-12-24T21:26:16.890572Z'}
  compactions:
  - {table: shop.t, state: failed, started_at: '2026-12-24T21:26:16.890572Z'}
checks:
  HIVE_OPEN_TXN_AGE:
    severity: warning
    objects: [transaction 7]
    causes: [hive.txn.left_by_failed_compaction]
