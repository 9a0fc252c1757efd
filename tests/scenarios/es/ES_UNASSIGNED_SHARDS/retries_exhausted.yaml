description: 'The check reports critical: 1 shard unassigned (1 primary): 1 ALLOCATION_FAILED.'
state: healthy
changes:
  health: {status: red}
  shards:
  - index: l
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'restore failed: SocketTimeoutException[Read timed out];', failed_attempts: 5}
  indices:
  - {name: l, replicas: 0, mounted_from: r/s}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.unassigned.retries_exhausted]
