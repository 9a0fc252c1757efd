description: 'The check reports critical: 1 shard unassigned (1 primary): 1 ALLOCATION_FAILED.'
state: healthy
changes:
  health: {status: red}
  shards:
  - index: small
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, since: '2026-11-24T21:00:00Z', details: 'failed shard on node [id-node1]:
        failed to create shard, failure IndexNotFoundException[no such index [records]]', failed_attempts: 5}
  indices:
  - {name: small, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.shard_failure.resize_source, es.unassigned.retries_exhausted]
