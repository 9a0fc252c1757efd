description: 'The check reports warning: allocation filters or shutdown markers are set: cold2: marked for REMOVE (no
  reason given, ID x).'
source: https://github.com/elastic/cloud-on-k8s/issues/8049
state: healthy
changes:
  expected:
  - instance: prod/es/hot1
    name: hot1
    host: hot1
    roles: [data_hot]
  - instance: prod/es/hot2
    name: hot2
    host: hot2
    roles: [data_hot]
  - instance: prod/es/cold1
    name: cold1
    host: cold1
    roles: [data_cold]
  - instance: prod/es/cold2
    name: cold2
    host: cold2
    roles: [data_cold]
  servers:
    0: {instance: prod/es/hot1, name: hot1, master: hot1}
    1: {instance: prod/es/hot2, name: hot2, master: hot1}
    2: {instance: prod/es/cold1, name: cold1, master: hot1}
    3:
      instance: prod/es/cold2
      name: cold2
      master: hot1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
  master: hot1
  members:
  - name: hot1
    id: id-hot1
    ephemeral_id: start-1-hot1
    roles: [data_hot]
  - name: hot2
    id: id-hot2
    ephemeral_id: start-1-hot2
    roles: [data_hot]
  - name: cold1
    id: id-cold1
    ephemeral_id: start-1-cold1
    roles: [data_cold]
  - name: cold2
    id: id-cold2
    ephemeral_id: start-1-cold2
    roles: [data_cold]
  shards:
  - {index: old, shard: 0, primary: true, state: STARTED, node: cold1}
  - {index: old, shard: 0, primary: false, state: STARTED, node: cold2}
  indices:
  - name: old
    tiers: [data_cold]
  coordination:
    voting: []
  shutdowns:
  - {node: cold2, id: x, type: REMOVE}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cold2]
    causes: [es.decider.data_tier, es.excludes.drain_blocked]
