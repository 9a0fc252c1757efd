description: 'The check reports warning: wait_for_snapshot/wait-for-snapshot is stuck (1 index: logs-7).'
source: https://github.com/elastic/elasticsearch/issues/62581
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-7, action: wait_for_snapshot, step: wait-for-snapshot, since: '2026-11-16T00:00:00Z', waits_for: 'waiting
        for policy ''export'' to be executed since Mon Aug 10 14:46:58 UTC 2020'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-7]
    causes: [es.lifecycle.waiting_for_snapshot]
