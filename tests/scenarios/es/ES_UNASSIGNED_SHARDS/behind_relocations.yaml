description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/14387
state: healthy
changes:
  expected:
    3:
      instance: prod/es/node4
      name: node4
      host: node4
      roles: [data, ingest, master]
  servers:
    3:
      instance: prod/es/node4
      name: node4
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
  members:
    3:
      name: node4
      id: id-node4
      ephemeral_id: start-1-node4
      roles: [data, ingest, master]
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - {index: old, shard: 0, primary: true, state: RELOCATING, node: node2, relocating_to: node3}
  explanations:
  - index: logs
    shard: 0
    primary: false
    can_allocate: throttled
    summary: ''
    decisions:
    - {node: node3, decider: throttling, explanation: '', decision: THROTTLE}
  indices:
  - {name: logs}
  - {name: old, replicas: 0}
  coordination:
    voting: {3: node4}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['logs[0] replica']
    causes: [es.unassigned.behind_relocations]
