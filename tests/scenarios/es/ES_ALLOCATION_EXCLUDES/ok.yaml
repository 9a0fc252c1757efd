description: 'The check reports ok: no node is excluded from allocation.'
state: healthy
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: ok
    objects: []
    causes: []
