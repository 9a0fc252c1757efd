description: 'The check reports ok: every copy could be reassigned after a restart of its node.'
state: healthy
checks:
  ES_ALLOCATION_CONFLICT:
    severity: ok
    objects: []
    causes: []
