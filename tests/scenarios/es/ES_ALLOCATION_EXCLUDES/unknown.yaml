description: 'The check reports unknown: unknown: settings: not in the state file.'
source: https://github.com/opensearch-project/OpenSearch/issues/18515
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  servers:
    0: {version: 3.0.0}
    1: {version: 3.0.0}
    2: {version: 3.0.0}
  indices: []
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
