description: 'The check reports warning: snapshot policy daily does not delete old snapshots: no reason given.'
source: https://github.com/opensearch-project/index-management/issues/1077
state: healthy
changes:
  indices: []
  lifecycle:
    schedules:
    - {name: daily, undeleted: no reason given}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [snapshot policy daily]
    causes: [es.lifecycle.snapshot_management]
