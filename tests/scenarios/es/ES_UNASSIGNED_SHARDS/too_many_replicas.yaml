description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 INDEX_CREATED.'
source: https://github.com/wazuh/wazuh/issues/28605
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  health: {status: yellow}
  shards:
  - {index: logs-1, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs-1
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  indices:
  - {name: logs-1}
  coordination:
    voting: [node1]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.unassigned.too_many_replicas]
