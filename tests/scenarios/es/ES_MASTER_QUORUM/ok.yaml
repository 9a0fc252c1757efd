description: 'The check reports ok: 3 of 3 voters up, 2 needed.'
state: healthy
checks:
  ES_MASTER_QUORUM:
    severity: ok
    objects: []
    causes: []
