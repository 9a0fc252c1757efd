description: 'The check reports warning: prod/es/node3: 105,000 of 128,000 files open.'
source: https://github.com/elastic/elasticsearch/issues/29097
state: healthy
changes:
  servers:
    0: {open_files: 1900, most_files: 128000}
    1: {open_files: 2100, most_files: 128000}
    2: {open_files: 105000, most_files: 128000}
  shards:
  - {index: i1, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 1, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 2, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 3, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 4, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 5, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 6, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 7, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 8, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 9, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 10, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 11, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 12, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 13, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 14, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 15, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 16, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 17, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 18, primary: true, state: STARTED, node: node1}
  - {index: i1, shard: 19, primary: true, state: STARTED, node: node1}
  - {index: i2, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 1, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 2, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 3, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 4, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 5, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 6, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 7, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 8, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 9, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 10, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 11, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 12, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 13, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 14, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 15, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 16, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 17, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 18, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 19, primary: true, state: STARTED, node: node2}
  - {index: i3, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 1, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 2, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 3, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 4, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 5, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 6, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 7, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 8, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 9, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 10, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 11, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 12, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 13, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 14, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 15, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 16, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 17, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 18, primary: true, state: STARTED, node: node3}
  - {index: i3, shard: 19, primary: true, state: STARTED, node: node3}
  indices:
  - {name: i1, replicas: 0}
  - {name: i2, replicas: 0}
  - {name: i3, replicas: 0}
checks:
  ES_OPEN_FILES:
    severity: warning
    objects: [prod/es/node3]
    causes: [es.open_files.leak]
