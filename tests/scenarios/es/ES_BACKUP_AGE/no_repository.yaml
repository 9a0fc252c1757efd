description: 'The check reports warning: no snapshot repository is registered.'
state: healthy
changes:
  snapshot_policy: {}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: logs, replicas: 0}
  repositories: []
checks:
  ES_BACKUP_AGE:
    severity: warning
    objects: [repositories]
    causes: [es.backup.no_repository]
