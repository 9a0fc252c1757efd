description: 'The check reports warning: shard counts differ by up to 200 % from the mean on node3.'
state: healthy
changes:
  servers:
    0: {open_files: 300, most_files: 128000}
    1: {open_files: 300, most_files: 128000}
    2: {open_files: 105000, most_files: 128000}
  shards:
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
  - {name: i3, replicas: 0}
checks:
  ES_SHARD_SKEW:
    severity: warning
    objects: [node3]
    causes: [es.shard_skew]
