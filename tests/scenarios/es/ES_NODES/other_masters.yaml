description: 'The check reports critical: 2 of 3 nodes down or not in the cluster: prod/es/d0, prod/es/d1.'
source: https://github.com/bitnami/charts/issues/11417
state: healthy
changes:
  expected:
  - instance: prod/es/m0
    name: m0
    host: m0
    roles: [master]
  - instance: prod/es/d0
    name: d0
    host: d0
    roles: [data]
  - instance: prod/es/d1
    name: d1
    host: d1
    roles: [data]
  servers:
    0: {instance: prod/es/m0, name: m0, master: m0}
    1: {instance: prod/es/d0, name: d0, master: '', cluster_uuid: old}
    2: {instance: prod/es/d1, name: d1, master: '', cluster_uuid: old}
  master: m0
  members:
  - name: m0
    id: id-m0
    ephemeral_id: start-1-m0
    roles: [master]
  indices: []
  coordination:
    voting: [m0]
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/d0, prod/es/d1]
    causes: [es.nodes.other_masters]
