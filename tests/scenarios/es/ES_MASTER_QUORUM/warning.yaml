description: 'The check reports warning: 1 of 3 voters down (node3), 2 needed: one more failure stops the cluster.'
state: healthy
changes:
  cluster_uuid: same
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
checks:
  ES_MASTER_QUORUM:
    severity: warning
    objects: [voting configuration]
    causes: [es.master_quorum]
