description: 'The check reports warning: delete/wait-for-shard-history-leases is stuck (1 index: logs-1).'
source: https://github.com/elastic/elasticsearch/issues/54247
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-1, action: delete, step: wait-for-shard-history-leases, since: '2026-11-21T00:00:00Z'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-1]
    causes: [es.lifecycle.waiting]
