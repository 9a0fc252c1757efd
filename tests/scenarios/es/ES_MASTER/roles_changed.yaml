description: 'The check reports critical: no master is elected: an election requires a node with id [STALE_STATE_CONFIG],
  have discovered [{m1}] which is not a quorum.'
source: https://github.com/elastic/elasticsearch/issues/53734
state: healthy
changes:
  servers:
    0: {master: ''}
    1: {master: ''}
    2: {master: ''}
  master: ''
  indices: []
  stability: {status: red, waits_for: 'an election requires a node with id [STALE_STATE_CONFIG], have discovered [{m1}]
      which is not a quorum'}
checks:
  ES_MASTER:
    severity: critical
    objects: [master stability, prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.master.roles_changed]
