description: 'The check reports warning: rollover is stuck (1 index: logs-2).'
source: https://github.com/opensearch-project/index-management/issues/974
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-2, action: rollover, since: '2026-11-22T00:00:00Z'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-2]
    causes: [es.lifecycle.ism_not_running]
