description: 'The check reports ok: allocation and rebalancing are enabled.'
state: healthy
checks:
  ES_ALLOCATION_SETTINGS:
    severity: ok
    objects: []
    causes: []
