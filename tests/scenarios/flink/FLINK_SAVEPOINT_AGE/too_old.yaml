description: 'orders: the newest good snapshot, orders-1, is 1 d 6 h old.'
state: healthy
changes:
  savepoints:
    orders: {folder: /list, good: 1, newest: orders-1, newest_at: '2026-02-28T06:00:00Z'}
checks:
  FLINK_SAVEPOINT_AGE:
    severity: warning
    objects: [orders]
    causes: [flink.savepoint.too_old]
