description: 'The check reports critical: 1 shard unassigned (1 primary): 1 ALLOCATION_FAILED.'
state: healthy
changes:
  health: {status: red}
  shards:
  - index: l
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'restore failed: CorruptIndexException[checksum failed (hardware
        problem?) : expected=1 actual=2];', failed_attempts: 5}
  indices:
  - {name: l, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.shard_failure.snapshot_corrupt, es.unassigned.restore_failed]
