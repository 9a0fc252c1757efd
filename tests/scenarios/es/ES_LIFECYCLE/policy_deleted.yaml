description: 'The check reports warning: rollover/check-rollover-ready failed: policy [daily] does not exist (1 index:
  logs-2).'
source: https://github.com/elastic/elasticsearch/issues/40235
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-2, action: rollover, step: check-rollover-ready, error: 'policy [daily] does not exist'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-2]
    causes: [es.lifecycle.policy_deleted, es.lifecycle.retry]
