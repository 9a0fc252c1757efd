description: A killed writer left a lock without a heartbeat.
source: https://codingnote.cc/zh-tw/p/285524
state: healthy
changes:
  locks:
  - {id: 1, table: a.t, acquired_at: '2026-12-26T00:26:16.890572Z', heard_at: '2026-12-26T00:26:16.890572Z'}
checks:
  HIVE_LOCKS:
    severity: critical
    objects: [a.t]
    causes: [hive.txn.timeout_missed]
