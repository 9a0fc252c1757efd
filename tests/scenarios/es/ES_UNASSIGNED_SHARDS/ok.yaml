description: 'The check reports ok: all shards are assigned.'
state: healthy
checks:
  ES_UNASSIGNED_SHARDS:
    severity: ok
    objects: []
    causes: []
