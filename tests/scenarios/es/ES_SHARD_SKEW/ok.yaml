description: 'The check reports ok: shards are balanced among similar nodes.'
state: healthy
checks:
  ES_SHARD_SKEW:
    severity: ok
    objects: []
    causes: []
