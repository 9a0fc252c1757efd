description: 'The check reports unknown: state unknown: prod/es/node1, prod/es/node2, prod/es/node3.'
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
  ES_NODES:
    severity: unknown
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [check.no_leader]
