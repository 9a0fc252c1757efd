description: 'The check reports critical: red: no index is loaded, because the masters wait for more nodes (`gateway.*`).'
source: https://github.com/elastic/elasticsearch/issues/25126
state: healthy
changes:
  health: {status: red}
  indices: []
  cluster_blocks: [state not recovered / initialized]
checks:
  ES_STATUS:
    severity: critical
    objects: []
    causes: [es.status.gateway]
