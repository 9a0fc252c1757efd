description: 'The check reports critical: no master is elected: master not discovered or elected yet, an election requires
  2 nodes with ids [a, b], have only discovered non-quorum [{m0}{a}].'
source: https://github.com/elastic/helm-charts/issues/1654
state: healthy
changes:
  master: $remove
  members: $remove
  servers:
    0: {master: ''}
    1: {master: ''}
    2: {master: ''}
  indices: []
  stability: {status: red, symptom: No master, waits_for: 'master not discovered or elected yet, an election requires
      2 nodes with ids [a, b], have only discovered non-quorum [{m0}{a}]'}
checks:
  ES_MASTER:
    severity: critical
    objects: [master stability, prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.master.voters_not_found]
