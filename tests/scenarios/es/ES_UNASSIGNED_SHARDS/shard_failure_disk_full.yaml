description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 ALLOCATION_FAILED.'
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'IOException[No space left on device];', failed_attempts: 5}
  indices:
  - {name: logs}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.shard_failure.disk_full, es.unassigned.retries_exhausted]
