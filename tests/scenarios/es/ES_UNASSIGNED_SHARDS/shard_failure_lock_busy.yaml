description: 'The check reports critical: 1 shard unassigned (1 primary): 1 ALLOCATION_FAILED.'
source: https://github.com/elastic/elasticsearch/issues/23199
state: healthy
changes:
  health: {status: red}
  shards:
  - index: mark
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, since: '2017-03-04T04:59:38.099000Z', details: 'ShardLockObtainFailedException[[mark][0]:
        obtaining shard lock timed out after 5000ms];', failed_attempts: 5}
  indices:
  - {name: mark, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.shard_failure.lock_busy, es.unassigned.retries_exhausted]
