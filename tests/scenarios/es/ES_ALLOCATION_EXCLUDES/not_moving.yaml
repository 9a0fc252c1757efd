description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name:
  node2 (transient) matches node2; 1 shard remaining.'
source: https://github.com/opensearch-project/OpenSearch/issues/13534
state: healthy
changes:
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node2}
  indices:
  - {name: logs, replicas: 0}
  settings:
    defaults: $remove
    transient: {cluster.routing.allocation.exclude._name: node2}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.excludes.not_moving]
