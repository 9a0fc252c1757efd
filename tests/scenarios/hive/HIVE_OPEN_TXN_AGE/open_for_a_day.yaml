description: A transaction has been open for 25 hours.
state: healthy
changes:
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 1, started_at: '2026-12-25T02:26:16.890572Z'}
checks:
  HIVE_OPEN_TXN_AGE:
    severity: warning
    objects: [transaction 1]
    causes: [hive.open_txn_age]
