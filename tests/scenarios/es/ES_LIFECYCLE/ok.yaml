description: 'The check reports ok: lifecycle policies are running.'
source: https://github.com/opensearch-project/index-management/issues/1077
state: healthy
changes:
  indices: []
  lifecycle:
    schedules:
    - {name: daily}
checks:
  ES_LIFECYCLE:
    severity: ok
    objects: []
    causes: []
