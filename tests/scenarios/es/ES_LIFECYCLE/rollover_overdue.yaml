description: 'The check reports warning: rollover/attempt-rollover is stuck (1 index: a-1).'
source: https://github.com/elastic/elasticsearch/issues/66838
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: a-1, action: rollover, step: attempt-rollover, since: '2026-11-22T00:00:00Z'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [a-1]
    causes: [es.lifecycle.rollover_overdue]
