description: 'The check reports ok: only indices that look finished are blocked: logs-1.'
state: healthy
checks:
  ES_READ_ONLY_BLOCK:
    severity: ok
    objects: []
    causes: []
