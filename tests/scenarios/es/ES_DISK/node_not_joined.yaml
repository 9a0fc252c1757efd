description: 'The check reports critical: 1 data path over a disk watermark, on node3.'
source: https://github.com/opensearch-project/OpenSearch/issues/1041
state: healthy
changes:
  servers:
    2:
      master: ''
      disks:
        0: {total_bytes: 1099511627776, available_bytes: 0}
  members: {2: $remove}
  indices: []
checks:
  ES_DISK:
    severity: critical
    objects: ['node3:/data']
    causes: [es.disk.node_not_joined]
