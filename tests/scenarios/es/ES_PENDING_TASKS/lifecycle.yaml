description: 'The check reports critical: 900 pending tasks; the oldest has waited 1 m 30 s: ilm-execute-cluster-state-steps
  [{"phase":"hot"}].'
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 900
    oldest:
    - {source: 'ilm-execute-cluster-state-steps [{"phase":"hot"}]', priority: URGENT, waited_ms: 90000}
    - {source: 'ilm-execute-cluster-state-steps [{"phase":"hot"}]', priority: URGENT, waited_ms: 90000}
    - {source: 'ilm-execute-cluster-state-steps [{"phase":"hot"}]', priority: URGENT, waited_ms: 90000}
    - {source: 'ilm-execute-cluster-state-steps [{"phase":"hot"}]', priority: URGENT, waited_ms: 90000}
    - {source: 'ilm-execute-cluster-state-steps [{"phase":"hot"}]', priority: URGENT, waited_ms: 90000}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: ['ilm-execute-cluster-state-steps [{"phase":"hot"}]']
    causes: [es.tasks.lifecycle]
