description: 'The check reports warning: SLM policy nightly failed 1 time (last success: never): no such index [nginx-2020.09.08].'
source: https://github.com/elastic/elasticsearch/issues/62164
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    snapshots: RUNNING
    schedules:
    - {name: nightly, failures: 1, error: 'no such index [nginx-2020.09.08]'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy nightly]
    causes: [es.repository.no_such_index]
