description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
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
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.nodes.disk_full]
