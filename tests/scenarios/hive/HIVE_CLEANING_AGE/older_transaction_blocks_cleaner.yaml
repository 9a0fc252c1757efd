description: A transaction that is older than the compaction blocks the cleaner.
state: healthy
changes:
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, started_at: '2026-12-23T03:26:16.890572Z'}
  compactions:
  - {table: a.t, state: ready for cleaning, uncleaned_since: '2026-12-24T03:26:16.890572Z'}
checks:
  HIVE_CLEANING_AGE:
    severity: warning
    objects: [a.t]
    causes: [hive.cleaner.older_transaction, hive.txn.unknown_owner]
  HIVE_OPEN_TXN_AGE:
    severity: critical
    objects: [transaction 7]
    causes: [hive.open_txn_age]
