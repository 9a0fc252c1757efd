description: A lock that only waits has no heartbeat.
source: https://github.com/apache/hudi/pull/3186
state: healthy
changes:
  locks:
  - {id: 76, table: shop.hudi, waits: true, heard_at: '2026-12-26T03:00:16.890572Z'}
checks:
  HIVE_LOCKS:
    severity: warning
    objects: [shop.hudi]
    causes: [hive.txn.timeout_missed]
