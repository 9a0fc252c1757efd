description: 'The check reports critical: 1 data path over a disk watermark, on node1.'
state: healthy
changes:
  servers:
    0:
      disks:
        0: {total_bytes: 1073741824000, available_bytes: 32212254720}
    1:
      disks:
        0: {total_bytes: 1073741824000, available_bytes: 536870912000}
    2:
      disks:
        0: {total_bytes: 1073741824000, available_bytes: 536870912000}
  sizes:
  - {index: logs-1, shard: 0, node: node1, docs: 1, store_bytes: 107374182400}
  indices: []
checks:
  ES_DISK:
    severity: critical
    objects: ['node1:/data']
    causes: [es.disk.other_files, es.disk.largest_indices, es.disk.space_elsewhere]
