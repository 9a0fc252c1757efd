description: 'The check reports warning: rollover failed: Validation Failed: 1.'
source: https://github.com/opensearch-project/OpenSearch/issues/8629
state: healthy
changes:
  indices: []
  lifecycle:
    stuck:
    - {index: logs-1, action: rollover, error: 'Validation Failed: 1: this action would add [8] total shards, but this
        cluster currently has [2997]/[3000] maximum shards open;'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-1]
    causes: [es.lifecycle.shard_limit, es.lifecycle.retry_ism]
