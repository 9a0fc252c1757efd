description: 'The check reports unknown: unknown: health: not in the state file.'
source: https://github.com/elastic/elasticsearch/issues/8887
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  health: $remove
  coordination: $remove
  indices: []
  running_snapshots:
  - {repository: s3, name: old}
checks:
  ES_STATUS:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
