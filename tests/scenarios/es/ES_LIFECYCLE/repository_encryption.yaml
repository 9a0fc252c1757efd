description: 'The check reports warning: snapshot policy hourly failed to take its last snapshot: S3Exception: Server
  side encryption specified but KMS is not configured (Status Code: 501).'
source: https://github.com/opensearch-project/documentation-website/issues/12906
state: healthy
changes:
  indices: []
  lifecycle:
    schedules:
    - {name: hourly, failures: 1, error: 'S3Exception: Server side encryption specified but KMS is not configured (Status
        Code: 501)'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [snapshot policy hourly]
    causes: [es.repository.encryption]
