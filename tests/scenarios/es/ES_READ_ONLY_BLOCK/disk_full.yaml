description: 'The check reports critical: read-only or blocked: cluster.blocks.create_index.'
source: https://github.com/craftersoftware/craftercms/issues/6593
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers:
    1: $remove
    2: $remove
    0:
      disks:
        0: {total_bytes: 268435456000, available_bytes: 21474836480}
  members: {1: $remove, 2: $remove}
  indices: []
  settings:
    persistent: {cluster.blocks.create_index: 'true'}
  coordination:
    voting: [node1]
checks:
  ES_READ_ONLY_BLOCK:
    severity: critical
    objects: [cluster.blocks.create_index]
    causes: [es.blocks.disk_full]
