description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/opensearch-project/opensearch-build/issues/2552
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[2026-11-24T23:59:22,818][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [node3] fatal error in thread
        [main], exiting', 'java.lang.OutOfMemoryError: Java heap space']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.heap_too_small_to_start]
