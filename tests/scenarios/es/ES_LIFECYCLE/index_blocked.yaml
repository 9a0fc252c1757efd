description: 'The check reports warning: rollover/check-rollover-ready failed: index [logs-2] blocked by: [FORBIDDEN/12/index
  read-only / allow delete (api)]; (1 index: logs-2).'
source: https://github.com/elastic/elasticsearch/issues/40235
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-2, action: rollover, step: check-rollover-ready, error: 'index [logs-2] blocked by: [FORBIDDEN/12/index
        read-only / allow delete (api)];'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-2]
    causes: [es.lifecycle.index_blocked, es.lifecycle.retry]
