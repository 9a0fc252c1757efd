description: 'The check reports critical: 1 shard unassigned (1 primary): 1 ALLOCATION_FAILED.'
source: https://github.com/elastic/elasticsearch/issues/87714
state: healthy
changes:
  health: {status: red}
  shards:
  - index: mail
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: ALLOCATION_FAILED, details: 'TranslogCorruptedException[translog is corrupted];', failed_attempts: 5}
  indices:
  - {name: mail, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.unassigned.corrupt_primary]
