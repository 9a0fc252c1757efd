description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/opensearch-project/OpenSearch/issues/1040
state: healthy
changes:
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[ERROR][o.e.m.f.FsHealthService] health check of [/d] failed', 'java.io.IOException: No space left on device']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [os.disk_full]
