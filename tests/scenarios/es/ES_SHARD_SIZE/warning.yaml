description: 'The check reports warning: 1 shard too large: logs-1[0].'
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
  ES_SHARD_SIZE:
    severity: warning
    objects: ['logs-1[0]']
    causes: [es.shard_size]
