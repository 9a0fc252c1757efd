description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name.'
source: https://github.com/elastic/cloud-on-k8s/issues/2077
state: healthy
changes:
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: logs, shard: 0, primary: false, state: STARTED, node: node3}
  indices:
  - name: logs
    allocation: {index.routing.allocation.require._id: id-node2}
  settings:
    transient: {cluster.routing.allocation.exclude._name: node2}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.decider.filter, es.excludes.drain_blocked]
