description: 'The check reports warning: yellow: 1 index with missing replicas: a.'
source: https://github.com/elastic/cloud-on-k8s/issues/5321
state: healthy
changes:
  expected: {2: $remove}
  servers:
    2: $remove
    0: {version: 8.0.0}
    1: {version: 8.0.0, master: ''}
  members: {1: $remove, 2: $remove}
  health: {status: yellow}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - index: a
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: a}
  coordination:
    voting: {2: $remove}
checks:
  ES_STATUS:
    severity: warning
    objects: [a]
    causes: [es.nodes.rejoin]
