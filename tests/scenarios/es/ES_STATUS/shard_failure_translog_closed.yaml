description: 'The check reports warning: yellow: 1 index with missing replicas: logs.'
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 0, primary: false, state: INITIALIZING, node: node2, failed_start: 'AlreadyClosedException[translog
      is already closed]'}
  indices:
  - {name: logs}
checks:
  ES_STATUS:
    severity: warning
    objects: [logs]
    causes: [es.shard_failure.translog_closed, es.status.recovery_retried]
