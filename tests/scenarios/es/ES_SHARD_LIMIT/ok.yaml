description: 'The check reports ok: 4 of 3000 allowed shards are open on 3 data nodes (0.1 %).'
state: healthy
checks:
  ES_SHARD_LIMIT:
    severity: ok
    objects: []
    causes: []
