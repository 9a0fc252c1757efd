description: 'The check reports critical: 1 of 2 masters can elect a master, so a split brain can lose data.'
source: https://github.com/elastic/elasticsearch/issues/39282
state: healthy
changes:
  expected:
    2: $remove
    0: {instance: prod/es/a, name: a, host: a}
    1: {instance: prod/es/b, name: b, host: b}
  servers:
    2: $remove
    0: {instance: prod/es/a, name: a, master: a}
    1: {instance: prod/es/b, name: b, master: a}
  master: a
  members:
    2: $remove
    0: {name: a, id: id-a, ephemeral_id: start-1-a}
    1: {name: b, id: id-b, ephemeral_id: start-1-b}
  indices: []
  settings:
    defaults: {discovery.zen.minimum_master_nodes: '1'}
  coordination:
    voting: [a, b]
    minimum: 1
checks:
  ES_MASTER_QUORUM:
    severity: critical
    objects: [discovery.zen.minimum_master_nodes]
    causes: [es.quorum.minimum_too_low]
