description: 'The check reports warning: 2 data paths over a disk watermark, on node1, node2.'
source: https://github.com/georchestra/docker/issues/360
state: healthy
changes:
  expected: {2: $remove}
  servers:
    2: $remove
    0:
      disks:
      - {path: /d, total_bytes: 973883834368, available_bytes: 70866960384}
    1:
      disks:
      - {path: /d, total_bytes: 973883834368, available_bytes: 70866960384}
  members: {2: $remove}
  shards:
  - {index: geo, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: geo, shard: 0, primary: false, state: STARTED, node: node2}
  sizes:
  - {index: geo, shard: 0, node: node1, docs: 9, store_bytes: 1073741824}
  - {index: geo, shard: 0, node: node2, docs: 9, store_bytes: 1073741824}
  indices:
  - {name: geo}
  coordination:
    voting: {2: $remove}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/d', 'node2:/d']
    causes: [es.disk.little_data, es.disk.other_files]
