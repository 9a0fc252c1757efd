description: 'The check reports warning: rollover/check-rollover-ready failed: index name [logs] does not match pattern
  ''^.*-\\d+$'' (1 index: logs-2).'
source: https://github.com/elastic/elasticsearch/issues/40235
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-2, action: rollover, step: check-rollover-ready, error: 'index name [logs] does not match pattern ''^.*-\\d+$'''}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-2]
    causes: [es.lifecycle.index_name, es.lifecycle.retry]
