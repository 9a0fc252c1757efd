description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 ALLOCATION_FAILED.'
source: https://github.com/opensearch-project/OpenSearch/issues/19234
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - index: a
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'ReplicationFailedException[Rejecting stale metadata checkpoint [...]]',
      failed_attempts: 5}
  explanations:
  - index: a
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node2, decider: max_retry, explanation: 'shard has exceeded the maximum number of retries [5]'}
  indices:
  - {name: a}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['a[0] replica']
    causes: [es.shard_failure.stale_checkpoint, es.unassigned.retries_exhausted]
