description: 'The check reports critical: 3 data paths over a disk watermark, on node1, node2, node3.'
source: https://github.com/opensearch-project/index-management/issues/1127
state: healthy
changes:
  servers:
    0:
      version: 2.11.0
      disks:
        0: {path: /d, available_bytes: 20}
    1:
      version: 2.11.0
      disks:
        0: {path: /d, available_bytes: 20}
    2:
      version: 2.11.0
      disks:
        0: {path: /d, available_bytes: 20}
  health: {status: red}
  shards:
  - index: l
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: l, replicas: 0}
checks:
  ES_DISK:
    severity: critical
    objects: ['node1:/d', 'node2:/d', 'node3:/d']
    causes: [es.disk.delete_indices, es.disk.policies_paused, es.disk.add_capacity]
