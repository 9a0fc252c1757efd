description: 'The check reports ok: lifecycle policies are running.'
source: https://github.com/opensearch-project/index-management/issues/364
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    left_out: [logs-9]
checks:
  ES_LIFECYCLE:
    severity: ok
    objects: []
    causes: [es.lifecycle.unmanaged]
