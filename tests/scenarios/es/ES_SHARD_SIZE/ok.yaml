description: 'The check reports ok: the largest shard has 100.0 GiB.'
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
  ES_SHARD_SIZE:
    severity: ok
    objects: []
    causes: []
