description: 'The check reports warning: plugins.index_state_management.enabled is false, so OpenSearch neither rolls
  over nor deletes indices.'
source: https://github.com/opensearch-project/index-management/issues/974
state: healthy
changes:
  indices: []
  settings:
    defaults: $remove
    persistent: {plugins.index_state_management.enabled: 'false'}
  lifecycle: {indices: RUNNING}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [plugins.index_state_management.enabled]
    causes: [es.lifecycle.ism_disabled]
