description: 'The check reports warning: 3 data paths over a disk watermark, on node1, node2, node3.'
source: https://gitlab.com/gitlab-org/gitlab/-/issues/273333
state: healthy
changes:
  servers:
    0:
      disks:
        0: {path: /d, available_bytes: 80}
    1:
      disks:
        0: {path: /d, available_bytes: 80}
    2:
      disks:
        0: {path: /d, available_bytes: 80}
  shards:
  - {index: code, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: code, shard: 0, primary: false, state: STARTED, node: node2}
  sizes:
  - {index: code, shard: 0, node: node1, docs: 70, store_bytes: 800, deleted: 30}
  indices:
  - {name: code}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/d', 'node2:/d', 'node3:/d']
    causes: [es.disk.other_files, es.disk.largest_indices, es.disk.deleted_documents, es.disk.add_capacity]
