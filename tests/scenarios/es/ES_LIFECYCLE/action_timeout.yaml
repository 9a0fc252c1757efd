description: 'The check reports warning: shrink/wait failed: Action timed out (1 index: logs-1).'
state: healthy
changes:
  shards:
  - {index: logs-1, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs-1, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: logs-1}
  lifecycle:
    stuck:
    - {index: logs-1, action: shrink, step: wait, error: Action timed out}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-1]
    causes: [es.lifecycle.action_timeout, es.lifecycle.retry_ism]
