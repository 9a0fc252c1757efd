description: 'The check reports warning: SLM policy daily does not delete old snapshots: d-98 is 4 d old, and was to go
  after 1 d.'
source: https://github.com/elastic/kibana/issues/66798
state: healthy
changes:
  indices: []
  lifecycle:
    snapshots: RUNNING
    schedules:
    - {name: daily, undeleted: 'd-98 is 4 d old, and was to go after 1 d'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy daily]
    causes: [es.lifecycle.retention_stalled]
