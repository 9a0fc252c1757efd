description: 'The check reports ok: all 3 nodes of the inventory are in the cluster.'
state: healthy
checks:
  ES_NODES:
    severity: ok
    objects: []
    causes: []
