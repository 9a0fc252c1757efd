description: 'The check reports warning: allocation filters or shutdown markers are set: node2: marked for REMOVE (no
  reason given, ID id-node2).'
source: https://github.com/elastic/cloud-on-k8s/issues/9732
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: RELOCATING, node: node2, relocating_to: node3}
  indices:
  - {name: a, replicas: 0}
  shutdowns:
  - {node: node2, id: id-node2, type: REMOVE}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [node2]
    causes: [es.excludes.draining]
