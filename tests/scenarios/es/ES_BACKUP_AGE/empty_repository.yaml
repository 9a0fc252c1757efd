description: 'The check reports critical: moved: no usable snapshot.'
source: https://github.com/elastic/elasticsearch/issues/82102
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: a, replicas: 0}
  repositories:
  - {name: moved, location: /backup}
checks:
  ES_BACKUP_AGE:
    severity: critical
    objects: [moved]
    causes: [es.backup.empty_repository]
