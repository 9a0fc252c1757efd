description: 'The check reports unknown: unknown: shards: not in the state file.'
source: https://github.com/elastic/elasticsearch/issues/31624
state: healthy
changes:
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  servers:
    0: {version: 6.3.0}
    1: {version: 6.3.0}
    2: {version: 6.3.0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
