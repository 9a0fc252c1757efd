description: 'The check reports warning: 14000 open shards on 2 data nodes; this version has no limit, but slows down
  above 1000 per node.'
source: https://github.com/elastic/elasticsearch/issues/22941
state: healthy
changes:
  expected:
    2: $remove
    0: {instance: prod/es/d1, name: d1, host: d1}
    1: {instance: prod/es/d2, name: d2, host: d2}
  servers:
    2: $remove
    0: {instance: prod/es/d1, name: d1, version: 5.1.2, master: d1}
    1: {instance: prod/es/d2, name: d2, version: 5.1.2, master: d1}
  master: d1
  members:
    2: $remove
    0: {name: d1, id: id-d1, ephemeral_id: start-1-d1}
    1: {name: d2, id: id-d2, ephemeral_id: start-1-d2}
  indices:
  - {name: logs, shards: 7000}
  coordination:
    voting: [d1, d2]
checks:
  ES_SHARD_LIMIT:
    severity: warning
    objects: [cluster.max_shards_per_node]
    causes: [es.shard_limit.reduce]
