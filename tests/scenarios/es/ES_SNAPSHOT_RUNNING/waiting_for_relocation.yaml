description: 'The check reports warning: r/daily has been running for 7 h; waiting for a[0] on node1.'
source: https://github.com/elastic/elasticsearch/issues/94415
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
  repositories:
  - name: r
    snapshots:
    - {name: daily, state: IN_PROGRESS, started_at: '2026-11-24T17:00:00Z'}
  running_snapshots:
  - repository: r
    name: daily
    writing:
      node1: ['a[0]']
checks:
  ES_SNAPSHOT_RUNNING:
    severity: warning
    objects: [r/daily]
    causes: [es.snapshot.waiting_for_relocation]
