description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/116748
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] fatal error in thread [masterService], exiting', 'java.util.ServiceConfigurationError:
        Error loading SPI class list from URL: jar:file:///x-8.15.3.jar']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.class_missing]
