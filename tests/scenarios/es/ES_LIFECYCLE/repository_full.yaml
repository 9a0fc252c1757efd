description: 'The check reports warning: SLM policy nightly failed 1 time (last success: 2026-11-21 00:00): [backup] cannot
  create snapshot: No space left on device.'
source: https://github.com/elastic/elasticsearch/issues/67790
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    snapshots: RUNNING
    schedules:
    - {name: nightly, failures: 1, last_success_at: '2026-11-21T00:00:00Z', error: '[backup] cannot create snapshot: No
        space left on device'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy nightly]
    causes: [es.repository.full]
