description: 'node2: silent; the coordinator still sends work to http://10.0.0.2:8080.'
source: https://github.com/prestodb/presto/issues/1704
state: healthy_4
changes:
  servers:
    2: {node_id: $remove, version: $remove, environment: $remove, coordinator: $remove, starting: $remove, state: $remove,
      memory: $remove, failure: silent, error: silent}
  queries: []
  ended:
    total: 40
    failures:
    - {name: PAGE_TRANSPORT_TIMEOUT, type: INTERNAL_ERROR, count: 12, message: 'too many errors talking to a worker node
        (http://10.0.0.2:8080/v1/task)'}
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node2]
    causes: [trino.server.not_responding]
