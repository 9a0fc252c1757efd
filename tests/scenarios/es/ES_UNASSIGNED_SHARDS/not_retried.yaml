description: 'The check reports critical: 1 shard unassigned (1 primary): 1 INDEX_CREATED.'
source: https://github.com/opensearch-project/OpenSearch/issues/9922
state: healthy
changes:
  health: {status: red}
  shards:
  - index: index1
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  explanations:
  - {index: index1, shard: 0, primary: true, can_allocate: 'yes', summary: ''}
  indices:
  - {name: index1, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['index1[0] primary']
    causes: [es.unassigned.not_retried]
