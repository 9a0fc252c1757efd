description: 'The check reports critical: read-only or blocked: cluster.blocks.create_index.'
source: https://github.com/Graylog2/docker-compose/issues/57
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers:
    1: $remove
    2: $remove
    0:
      disks:
        0: {available_bytes: 500}
  members: {1: $remove, 2: $remove}
  shards:
  - {index: graylog_0, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: graylog_0, replicas: 0}
  settings:
    persistent: {cluster.blocks.create_index: 'true'}
  coordination:
    voting: [node1]
checks:
  ES_READ_ONLY_BLOCK:
    severity: critical
    objects: [cluster.blocks.create_index]
    causes: [es.blocks.remove_create_index]
