description: 'The check reports warning: 3 data paths over a disk watermark, on node1, node2, node3.'
source: https://github.com/elastic/elasticsearch/issues/29488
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
  health: {status: yellow}
  shards:
  - {index: logs-1, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs-1
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, since: '2018-04-11T10:54:32.935000Z'}
  sizes:
  - {index: logs-1, shard: 0, node: node1, docs: 70, store_bytes: 200}
  indices:
  - {name: logs-1}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/d', 'node2:/d', 'node3:/d']
    causes: [es.disk.other_files, es.disk.translog, es.disk.largest_indices, es.disk.add_capacity]
