description: 'The check reports critical: documents with vectors are rejected, because a node has no memory left for them.'
source: https://github.com/opensearch-project/k-NN/issues/1891
state: healthy
changes:
  indices: []
  settings:
    persistent: {knn.circuit_breaker.triggered: 'true'}
checks:
  ES_READ_ONLY_BLOCK:
    severity: critical
    objects: [knn.circuit_breaker.triggered]
    causes: [es.blocks.knn_breaker]
