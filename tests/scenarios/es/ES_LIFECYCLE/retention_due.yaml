description: 'The check reports ok: lifecycle policies are running.'
source: https://github.com/elastic/elasticsearch/issues/129011
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    snapshots: RUNNING
    schedules:
    - {name: often, due: true}
checks:
  ES_LIFECYCLE:
    severity: ok
    objects: []
    causes: [es.lifecycle.retention_due]
