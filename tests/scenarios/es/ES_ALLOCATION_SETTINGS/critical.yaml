description: 'The check reports critical: cluster.routing.allocation.enable is none (persistent).'
state: healthy
changes:
  expected:
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
  members:
  - {name: node1, id: id-node1, address: '10.0.0.1:9300'}
  - {name: node2, id: id-node2, address: '10.0.0.2:9300'}
  - {name: node3, id: id-node3, address: '10.0.0.3:9300'}
  indices: []
  settings:
    persistent: {cluster.routing.allocation.enable: none}
checks:
  ES_ALLOCATION_SETTINGS:
    severity: critical
    objects: [cluster.routing.allocation.enable]
    causes: [es.allocation_settings]
