description: 'The check reports critical: 3 data paths over a disk watermark, on node1, node2, node3.'
source: https://github.com/opensearch-project/index-management/issues/364
state: healthy
changes:
  servers:
    0:
      disks:
        0: {path: /d, available_bytes: 20}
    1:
      disks:
        0: {path: /d, available_bytes: 20}
    2:
      disks:
        0: {path: /d, available_bytes: 20}
  indices: []
  lifecycle:
    indices: RUNNING
    left_out: [logs-9]
checks:
  ES_DISK:
    severity: critical
    objects: ['node1:/d', 'node2:/d', 'node3:/d']
    causes: [es.disk.delete_indices, es.lifecycle.unmanaged, es.disk.add_capacity]
