description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name.'
source: https://github.com/opensearch-project/opensearch-k8s-operator/issues/1245
state: healthy
changes:
  members:
    0: {version: 3.3.0}
    1: {version: 2.19.4}
    2: {version: 2.19.4}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
  settings:
    transient: {cluster.routing.allocation.exclude._name: node2}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.decider.node_version, es.excludes.drain_blocked]
