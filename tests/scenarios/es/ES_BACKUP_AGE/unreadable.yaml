description: 'The check reports unknown: moved: moved cannot be read: denied.'
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: a, replicas: 0}
  repositories:
  - {name: moved, location: /backup, error: denied}
checks:
  ES_BACKUP_AGE:
    severity: unknown
    objects: [moved]
    causes: [es.backup.unreadable]
