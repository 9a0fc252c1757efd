description: 'The check reports critical: red: 1 index with missing primaries: logs.'
state: healthy
changes:
  health: {status: red}
  shards:
  - index: logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'IOException[Input/output error]', failed_attempts: 5}
  indices:
  - {name: logs, replicas: 0}
checks:
  ES_STATUS:
    severity: critical
    objects: [logs]
    causes: [es.status.unassigned]
