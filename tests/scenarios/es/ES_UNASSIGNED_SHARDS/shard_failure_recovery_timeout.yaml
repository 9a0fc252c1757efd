description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 ALLOCATION_FAILED.'
source: https://github.com/elastic/elasticsearch/issues/23251
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: code, shard: 0, primary: true, state: STARTED, node: node1}
  - index: code
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, since: '2017-02-18T20:59:33.650000Z', details: 'ElasticsearchTimeoutException[no
        activity after [30m]]', failed_attempts: 5}
  indices:
  - {name: code}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.shard_failure.recovery_timeout, es.unassigned.retries_exhausted]
