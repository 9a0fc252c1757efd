description: 'The check reports warning: 1 data path over a disk watermark, on node1.'
source: https://github.com/elastic/elasticsearch/issues/73307
state: healthy
changes:
  servers:
    0:
      disks:
        0: {total_bytes: 100, available_bytes: 12}
    1:
      disks:
        0: {total_bytes: 100, available_bytes: 45}
    2:
      disks:
        0: {total_bytes: 100, available_bytes: 45}
  shards:
  - {index: logs, shard: 0, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  indices:
  - {name: logs, replicas: 0}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/data']
    causes: [es.disk.outgoing_moves, es.disk.delete_indices, es.disk.space_elsewhere]
