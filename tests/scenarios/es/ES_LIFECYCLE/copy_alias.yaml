description: 'The check reports warning: rollover failed: Validation Failed: 1: Must specify at least one alias action;
  (1 index: test-000001).'
source: https://github.com/opensearch-project/index-management/issues/1488
state: healthy
changes:
  indices: []
  lifecycle:
    stuck:
    - {index: test-000001, action: rollover, error: 'Validation Failed: 1: Must specify at least one alias action;'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [test-000001]
    causes: [es.lifecycle.copy_alias, es.lifecycle.retry_ism]
