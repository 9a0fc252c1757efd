description: 'The check reports ok: node1 is the master of 3 nodes.'
state: healthy
checks:
  ES_MASTER:
    severity: ok
    objects: []
    causes: []
