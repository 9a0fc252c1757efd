description: 'The check reports critical: 1 shard unassigned (1 primary): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/102107
state: healthy
changes:
  health: {status: red}
  shards:
  - index: .kibana_security_session_1
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, since: '2023-11-10T10:54:32.935000Z'}
  explanations:
  - {index: .kibana_security_session_1, shard: 0, primary: true, can_allocate: no_valid_shard_copy, summary: ''}
  indices:
  - {name: .kibana_security_session_1, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['.kibana_security_session_1[0] primary']
    causes: [es.unassigned.disposable_index]
