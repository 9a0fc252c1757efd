description: 'The check reports warning: delete/attempt_delete failed: timed out while waiting for a response (1 index:
  logs-1).'
state: healthy
changes:
  shards:
  - {index: logs-1, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs-1, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: logs-1}
  lifecycle:
    stuck:
    - {index: logs-1, action: delete, step: attempt_delete, error: timed out while waiting for a response}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-1]
    causes: [es.lifecycle.overloaded, es.lifecycle.retry_ism]
