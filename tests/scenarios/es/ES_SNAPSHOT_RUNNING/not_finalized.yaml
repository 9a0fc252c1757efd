description: 'The check reports critical: r/daily has been running for 3 d.'
source: https://github.com/elastic/curator/issues/1275
state: healthy
changes:
  indices: []
  repositories:
  - name: r
    snapshots:
    - {name: daily, state: IN_PROGRESS, started_at: '2026-11-22T00:00:00Z'}
  running_snapshots:
  - {repository: r, name: daily}
checks:
  ES_SNAPSHOT_RUNNING:
    severity: critical
    objects: [r/daily]
    causes: [es.snapshot.not_finalized]
