description: 'The check reports critical: 40 pending tasks; the oldest has waited 2 h: elected-as-master ([2] nodes joined).'
source: https://github.com/opensearch-project/OpenSearch/issues/1597
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 40
    oldest:
    - {source: 'elected-as-master ([2] nodes joined)', waited_ms: 7200000, executing: true}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: ['elected-as-master ([2] nodes joined)']
    causes: [es.tasks.master_stuck]
