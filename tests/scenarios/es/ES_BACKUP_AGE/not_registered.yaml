description: 'The check reports critical: daily: the repository is not registered.'
state: healthy
changes:
  snapshot_policy:
    repositories: [daily]
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: logs, replicas: 0}
  repositories:
  - {name: other}
checks:
  ES_BACKUP_AGE:
    severity: critical
    objects: [daily]
    causes: [es.backup.not_registered]
