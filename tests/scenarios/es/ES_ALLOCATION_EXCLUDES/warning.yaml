description: 'The check reports warning: allocation filters or shutdown markers are set: node3: marked for REMOVE (no
  reason given, ID id-node3).'
source: https://github.com/elastic/elasticsearch/issues/132224
state: healthy
changes:
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: logs, replicas: 0}
  shutdowns:
  - {node: node3, id: id-node3, type: REMOVE}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [node3]
    causes: [es.allocation_excludes]
