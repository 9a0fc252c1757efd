description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 INDEX_CREATED.'
state: healthy
changes:
  expected:
    0: {instance: prod/es/d1, name: d1, host: d1}
    1: {instance: prod/es/d2, name: d2, host: d2}
    2: {instance: prod/es/d3, name: d3, host: d3}
  servers:
    0: {instance: prod/es/d1, name: d1, master: d1}
    1: {instance: prod/es/d2, name: d2, master: d1}
    2: {instance: prod/es/d3, name: d3, master: d1}
  master: d1
  members:
    0:
      name: d1
      id: id-d1
      ephemeral_id: start-1-d1
      attributes: {kind: hot}
    1:
      name: d2
      id: id-d2
      ephemeral_id: start-1-d2
      attributes: {kind: hot}
    2:
      name: d3
      id: id-d3
      ephemeral_id: start-1-d3
      attributes: {kind: warm}
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: d1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  explanations:
  - index: logs
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: d2, decider: awareness, explanation: forbidden}
    - {node: d3, decider: filter, explanation: forbidden}
  indices:
  - {name: logs}
  settings:
    persistent: {cluster.routing.allocation.awareness.attributes: kind}
  coordination:
    voting: [d1, d2, d3]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['logs[0] replica']
    causes: [es.awareness.filter_conflict]
