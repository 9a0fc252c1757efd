description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 ALLOCATION_FAILED.'
source: https://github.com/elastic/elasticsearch/issues/12661
state: healthy
changes:
  expected: {2: $remove}
  servers: {2: $remove}
  members: {2: $remove}
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'IllegalStateException[primary shard with sync id but number of docs
        differ: 12 vs 10]', failed_attempts: 5}
  explanations:
  - index: logs
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: 'no'
    decisions:
    - {node: node2, decider: max_retry, explanation: too many retries}
  indices:
  - {name: logs}
  coordination:
    voting: {2: $remove}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['logs[0] replica']
    causes: [es.sync_id_number_docs_differ, es.unassigned.retries_exhausted]
