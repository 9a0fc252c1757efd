description: 'The check reports ok: green.'
state: healthy
checks:
  ES_STATUS:
    severity: ok
    objects: []
    causes: []
