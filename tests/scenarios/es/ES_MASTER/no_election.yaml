description: 'The check reports critical: no master is elected: no election has been won.'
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
  stability: {status: red, symptom: No master}
checks:
  ES_MASTER:
    severity: critical
    objects: [master stability, prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.master.no_election]
