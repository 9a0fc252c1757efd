description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 ALLOCATION_FAILED.'
source: https://github.com/elastic/elasticsearch/issues/12011
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - index: a
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'ShardLockObtainFailedException[[a][3]: obtaining shard lock for
        [starting shard] timed out after [5000ms], lock already held for [closing shard] with age [86400000ms]]', failed_attempts: 5}
  indices:
  - {name: a}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.shard_failure.lock_stuck, es.unassigned.retries_exhausted]
