description: 'The check reports critical: allocation filters or shutdown markers are set: cluster.'
source: https://github.com/elastic/elasticsearch/issues/13269
state: healthy
changes:
  indices: []
  settings:
    transient: {cluster.routing.allocation.exclude._name: node3, cluster.routing.allocation.include._name: node3}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: critical
    objects: [cluster, cluster.routing.allocation.exclude._name, cluster.routing.allocation.include._name]
    causes: [es.allocation_excludes]
