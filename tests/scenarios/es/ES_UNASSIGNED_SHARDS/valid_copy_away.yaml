description: 'The check reports critical: 1 shard unassigned (1 primary): 1 DANGLING_INDEX_IMPORTED.'
source: https://github.com/elastic/elasticsearch/issues/34790
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  health: {status: red}
  shards:
  - index: old
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: DANGLING_INDEX_IMPORTED}
  explanations:
  - {index: old, shard: 0, primary: true, can_allocate: no_valid_shard_copy, summary: ''}
  indices:
  - {name: old, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['old[0] primary']
    causes: [es.unassigned.valid_copy_away, es.unassigned.dangling_index]
