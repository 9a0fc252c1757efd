description: 'The check reports critical: no master is elected.'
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
  stability: {status: red, symptom: No master, waits_for: 'master not discovered yet, this node has not previously joined
      a bootstrapped (v7+) cluster, and [cluster.initial_master_nodes] is empty on this node'}
checks:
  ES_MASTER:
    severity: critical
    objects: [master stability, prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.master.not_bootstrapped]
