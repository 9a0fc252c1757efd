description: 'The check reports critical: 2 shards unassigned (1 primary): 2 INDEX_CREATED.'
source: https://github.com/truenas/charts/issues/1131
state: healthy
changes:
  expected:
  - instance: prod/es/es
    name: es
    host: es
    roles: [master]
  servers:
    1: $remove
    2: $remove
    0: {instance: prod/es/es, name: es, master: es}
  master: es
  members:
  - name: es
    id: id-es
    ephemeral_id: start-1-es
    roles: [master]
  health: {status: red}
  shards:
  - index: logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  indices:
  - name: logs
    tiers: [data_content]
  coordination:
    voting: [es]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary, 1 replica]
    causes: [es.unassigned.no_data_node]
