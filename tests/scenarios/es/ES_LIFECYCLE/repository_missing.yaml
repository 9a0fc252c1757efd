description: 'The check reports warning: SLM policy old failed 1 time (last success: never): RepositoryMissingException:
  [gone] missing, SLM policy daily does not delete old snapshots.'
source: https://github.com/elastic/elasticsearch/issues/92849
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    snapshots: RUNNING
    schedules:
    - {name: daily, last_success_at: '2026-11-24T00:00:00Z', undeleted: 'd-400 is 446 d old, and was to go after 7 d',
      due: true}
    - {name: old, failures: 1, error: 'RepositoryMissingException: [gone] missing'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy daily, SLM policy old]
    causes: [es.lifecycle.repository_missing]
