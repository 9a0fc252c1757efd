description: An old transaction that began with a running compaction is not to be aborted.
state: healthy
changes:
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, user: etl, started_at: '2026-12-24T21:26:16.890572Z'}
  compactions:
  - {table: shop.t, state: working, started_at: '2026-12-24T21:26:16.890572Z', worker: node4-61}
checks:
  HIVE_OPEN_TXN_AGE:
    severity: warning
    objects: [transaction 7]
    causes: [hive.txn.maybe_of_compaction]
  HIVE_COMPACTION_AGE:
    severity: warning
    objects: [shop.t]
    causes: [hive.compaction.worker_restarted]
