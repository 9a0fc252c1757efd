description: 'node1: it has version 476, and the coordinator has testversion.'
source: https://github.com/prestodb/presto/issues/3382
state: healthy_4
changes:
  servers:
    0: {version: testversion}
  queries: []
checks:
  TRINO_VERSION_SKEW:
    severity: warning
    objects: [node1, node2]
    causes: [trino.version.coordinator_differs]
