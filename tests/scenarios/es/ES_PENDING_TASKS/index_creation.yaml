description: 'The check reports critical: 900 pending tasks; the oldest has waited 1 m 30 s: create-index [logs-2026.11.25],
  cause [auto(bulk api)].'
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 900
    oldest:
    - {source: 'create-index [logs-2026.11.25], cause [auto(bulk api)]', priority: URGENT, waited_ms: 90000}
    - {source: 'create-index [logs-2026.11.25], cause [auto(bulk api)]', priority: URGENT, waited_ms: 90000}
    - {source: 'create-index [logs-2026.11.25], cause [auto(bulk api)]', priority: URGENT, waited_ms: 90000}
    - {source: 'create-index [logs-2026.11.25], cause [auto(bulk api)]', priority: URGENT, waited_ms: 90000}
    - {source: 'create-index [logs-2026.11.25], cause [auto(bulk api)]', priority: URGENT, waited_ms: 90000}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: ['create-index [logs-2026.11.25], cause [auto(bulk api)]']
    causes: [es.tasks.index_creation]
