description: A transaction without locks has no heartbeat.
state: healthy
changes:
  servers:
    0: {conf: $remove}
    1: {conf: $remove}
    2: {conf: $remove}
    3: {conf: $remove}
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, started_at: '2026-12-26T00:26:16.890572Z', heard_at: '2026-12-26T01:26:16.890572Z'}
checks:
  HIVE_OPEN_TXN_AGE:
    severity: ok
    objects: []
    causes: [hive.txn.long_open, hive.txn.no_heartbeat, hive.txn.timeout_missed]
