description: 'The check reports critical: 1 shard too large: events[0].'
state: healthy
changes:
  sizes:
  - {index: events, shard: 0, node: node1, docs: 2100000000, store_bytes: 96636764160}
  indices: []
checks:
  ES_SHARD_SIZE:
    severity: critical
    objects: ['events[0]']
    causes: [es.shard_size]
