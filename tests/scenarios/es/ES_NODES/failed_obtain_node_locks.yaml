description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['java.lang.IllegalStateException: failed to obtain node locks, tried [[/data]]']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.failed_obtain_node_locks]
