description: 'The check reports warning: copies of 1 index could not be reassigned after a restart: beats.'
source: https://github.com/elastic/elasticsearch/issues/69347
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  health: $remove
  coordination: $remove
  expected:
    0:
      roles: [data_hot, data_content, master]
    1:
      roles: [data_hot, data_content, master]
    2:
      roles: [data_cold, master]
  members:
    0:
      roles: [data_hot, data_content, master]
    1:
      roles: [data_hot, data_content, master]
    2:
      roles: [data_cold, master]
  shards:
  - {index: beats, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: beats, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - name: beats
    tiers: [data_cold, data_warm, data_hot]
checks:
  ES_ALLOCATION_CONFLICT:
    severity: warning
    objects: [beats]
    causes: [es.conflict.small_tier]
