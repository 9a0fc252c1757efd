description: 'The check reports critical: s3 has been deleting s-1 for 9 d.'
source: https://github.com/elastic/elasticsearch/issues/32348
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3}
  snapshot_deletions:
  - repository: s3
    snapshots: [s-1]
    started_at: '2026-11-16T00:00:00Z'
checks:
  ES_SNAPSHOT_RUNNING:
    severity: critical
    objects: [s3]
    causes: [es.snapshot.deletion_stuck]
