description: 'The check reports warning: rollover failed: Missing rollover_alias index setting (1 index: test-000001).'
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: test-000001, action: rollover, error: Missing rollover_alias index setting}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [test-000001]
    causes: [es.lifecycle.rollover_alias, es.lifecycle.retry]
