description: 'The check reports ok: 2 of 3000 allowed shards are open on 3 data nodes (0.1 %).'
source: https://github.com/helm/charts/issues/23178
state: healthy
changes:
  indices:
  - {name: logstash-2062-01-23}
checks:
  ES_SHARD_LIMIT:
    severity: ok
    objects: []
    causes: [es.shard_limit.future_indices]
