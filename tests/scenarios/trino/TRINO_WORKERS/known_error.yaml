description: 'node1: down.'
source: https://github.com/Lewuathe/docker-trino-cluster/issues/8
state: healthy_4
changes:
  servers:
    1: {node_id: $remove, version: $remove, environment: $remove, coordinator: $remove, starting: $remove, state: $remove,
      memory: $remove, failure: refused, error: down}
  nodes:
    2: $remove
    1: {id: id2, uri: 'http://10.0.0.2:8080'}
  queries: []
  logs:
  - name: prod/trino/node1
    lines: ['1) Error: Invalid configuration property node.id: is malformed']
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node1]
    causes: [trino.invalid_configuration_property]
