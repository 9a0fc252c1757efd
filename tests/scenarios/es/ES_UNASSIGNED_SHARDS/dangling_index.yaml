description: 'The check reports critical: 1 shard unassigned (1 primary): 1 DANGLING_INDEX_IMPORTED.'
source: https://github.com/Graylog2/graylog2-server/issues/2429
state: healthy
changes:
  health: {status: red}
  shards:
  - {index: old, shard: 0, primary: true, state: STARTED, node: node3}
  - index: old
    shard: 1
    primary: true
    state: UNASSIGNED
    unassigned: {reason: DANGLING_INDEX_IMPORTED}
  indices:
  - {name: old, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.unassigned.dangling_index, es.unassigned.restore_rolls_back]
