description: 'The check reports warning: excluded from voting: node9.'
state: healthy
changes:
  indices: []
  coordination:
    exclusions: [node9]
    term: 3
checks:
  ES_MASTER_QUORUM:
    severity: warning
    objects: [voting exclusions]
    causes: [es.quorum.exclusions]
