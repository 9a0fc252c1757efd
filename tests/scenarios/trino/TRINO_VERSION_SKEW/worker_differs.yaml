description: 'node1: it has version 474, and the coordinator has 476.'
source: https://github.com/trinodb/trino/issues/25690
state: healthy_4
changes:
  servers:
    1: {version: '474'}
checks:
  TRINO_VERSION_SKEW:
    severity: warning
    objects: [node1]
    causes: [trino.version.worker_differs]
