description: 'The check reports critical: 3 data paths over a disk watermark, on node1, node2, node3.'
state: healthy
changes:
  servers:
    0:
      disks:
        0: {total_bytes: 1073741824000, available_bytes: 32212254720}
    1:
      disks:
        0: {total_bytes: 1073741824000, available_bytes: 32212254720}
    2:
      disks:
        0: {total_bytes: 1073741824000, available_bytes: 32212254720}
  sizes:
  - {index: logs-1, shard: 0, node: node1, docs: 1, store_bytes: 751619276800}
  - {index: orders, shard: 0, node: node1, docs: 1, store_bytes: 214748364800}
  indices: []
checks:
  ES_DISK:
    severity: critical
    objects: ['node1:/data', 'node2:/data', 'node3:/data']
    causes: [es.disk.largest_indices, es.disk.add_capacity]
