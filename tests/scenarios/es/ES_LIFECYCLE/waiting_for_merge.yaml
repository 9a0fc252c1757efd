description: 'The check reports warning: forcemerge/segment-count is stuck (1 index: logs-1).'
source: https://github.com/elastic/elasticsearch/issues/54247
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-1, action: forcemerge, step: segment-count, since: '2026-11-21T00:00:00Z'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-1]
    causes: [es.lifecycle.waiting_for_merge]
