description: 'The check reports warning: SLM policy ta_daily failed 4 times (last success: 2025-04-18 18:13): indices
  have unassigned primary shards: [ta_video].'
source: https://github.com/tubearchivist/tubearchivist/issues/930
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
  lifecycle:
    snapshots: RUNNING
    schedules:
    - {name: ta_daily, failures: 4, last_success_at: '2025-04-18T18:13:20Z', error: 'indices have unassigned primary shards:
        [ta_video]'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [SLM policy ta_daily]
    causes: [es.repository.primaries_unassigned]
