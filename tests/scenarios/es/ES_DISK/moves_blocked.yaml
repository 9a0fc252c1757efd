description: 'The check reports critical: 1 data path over a disk watermark, on node1.'
source: https://github.com/opensearch-project/OpenSearch/issues/11676
state: healthy
changes:
  servers:
    0:
      disks:
        0: {path: /d, available_bytes: 20}
    1:
      disks:
        0: {path: /d}
    2:
      disks:
        0: {path: /d}
  members:
    0:
      roles: [master, data]
    1:
      roles: [master, data]
    2:
      roles: [search]
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
checks:
  ES_DISK:
    severity: critical
    objects: ['node1:/d']
    causes: [es.disk.delete_indices, es.disk.moves_blocked]
