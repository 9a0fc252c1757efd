description: 'The check reports critical: 41 pending tasks; the oldest has waited 6 m: zen-disco-node-failed({d1}), reason(failed
  to ping).'
source: https://github.com/elastic/elasticsearch/issues/46909
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 41
    oldest:
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000, executing: true}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
    - {source: 'zen-disco-node-failed({d1}), reason(failed to ping)', priority: IMMEDIATE, waited_ms: 360000}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: ['zen-disco-node-failed({d1}), reason(failed to ping)']
    causes: [es.tasks.node_churn]
