description: 'The check reports warning: snapshot policy daily failed to take its last snapshot: Caught exception: Access
  Denied.'
source: https://github.com/opensearch-project/index-management/issues/1077
state: healthy
changes:
  indices: []
  lifecycle:
    schedules:
    - {name: daily, failures: 1, error: 'Caught exception: Access Denied'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [snapshot policy daily]
    causes: [es.repository.bucket_permissions]
