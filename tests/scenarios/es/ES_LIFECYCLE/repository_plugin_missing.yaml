description: 'The check reports warning: SLM policy nightly failed 3 times (last success: never): [s3] repository type
  [s3] does not exist.'
state: healthy
changes:
  indices: []
  lifecycle:
    snapshots: RUNNING
    schedules:
    - {name: nightly, failures: 3, error: '[s3] repository type [s3] does not exist'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy nightly]
    causes: [es.repository.plugin_missing]
