description: 'The check reports critical: 2 shards unassigned (1 primary): 2 ALLOCATION_FAILED.'
source: https://github.com/elastic/elasticsearch/issues/101031
state: healthy
changes:
  health: {status: red}
  shards:
  - index: index1
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, since: '2024-09-18T10:54:32.935000Z', details: 'IllegalStateException[Maximum
        sequence number [7] from last commit does not match global checkpoint [6]]', failed_attempts: 5}
  - index: index1
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, since: '2024-09-18T10:54:32.935000Z', details: 'IllegalStateException[Maximum
        sequence number [7] from last commit does not match global checkpoint [6]]', failed_attempts: 5}
  indices:
  - {name: index1}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary, 1 replica]
    causes: [es.shard_failure.closed_before_flush, es.unassigned.retries_exhausted]
