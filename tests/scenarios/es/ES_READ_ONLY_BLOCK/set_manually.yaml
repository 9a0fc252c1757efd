description: 'The check reports warning: read-only or blocked: logs-1.'
state: healthy
changes:
  indices: {1: $remove}
checks:
  ES_READ_ONLY_BLOCK:
    severity: warning
    objects: [logs-1]
    causes: [es.blocks.set_manually]
