description: 'The check reports warning: SLM policy nightly failed 3 times (last success: never): ConcurrentSnapshotExecutionException[a
  snapshot is already running].'
state: healthy
changes:
  indices: []
  lifecycle:
    snapshots: RUNNING
    schedules:
    - {name: nightly, failures: 3, error: 'ConcurrentSnapshotExecutionException[a snapshot is already running]'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy nightly]
    causes: [es.repository.busy]
