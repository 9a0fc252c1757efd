description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['Likely root cause: java.nio.file.FileAlreadyExistsException: /etc/es/elasticsearch.keystore.tmp']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.keystore_tmp]
