description: 'orders: the snapshots cannot be read: stale handle.'
state: healthy
changes:
  savepoints:
    orders: {folder: /list, error: stale handle}
checks:
  FLINK_SAVEPOINT_AGE:
    severity: unknown
    objects: [orders]
    causes: [flink.savepoint.unreadable]
