description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/84199
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['uncaught exception in thread [main]', 'java.lang.IllegalStateException: Failed to parse mappings for index
        [[a/x1]]', 'Likely root cause: java.lang.IllegalArgumentException: Unknown pattern letter: t']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.unable_upgrade_mappings_index]
