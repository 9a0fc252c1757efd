description: 'The check reports critical: 2 data paths over a disk watermark, on node2.'
source: https://github.com/elastic/elasticsearch/issues/36965
state: healthy
changes:
  servers:
    1:
      disks:
        0: {path: /data0, available_bytes: 5}
        1: {path: /data1, total_bytes: 1000, available_bytes: 5}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
checks:
  ES_DISK:
    severity: critical
    objects: ['node2:/data0', 'node2:/data1']
    causes: [es.disk.delete_indices, es.disk.space_elsewhere]
