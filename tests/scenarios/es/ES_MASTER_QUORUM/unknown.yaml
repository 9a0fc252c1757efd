description: 'The check reports unknown: unknown: coordination: not in the state file.'
source: https://github.com/opensearch-project/index-management/issues/1077
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  coordination: $remove
  indices: []
  lifecycle:
    schedules:
    - {name: daily}
checks:
  ES_MASTER_QUORUM:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
