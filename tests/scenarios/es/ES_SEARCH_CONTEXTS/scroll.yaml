description: 'The check reports warning: too many open search contexts on prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/elastic/hey-apm/issues/194
state: healthy
changes:
  servers:
    0:
      contexts: {scroll: 500}
    1:
      contexts: {scroll: 500}
    2:
      contexts: {scroll: 500}
  indices: []
  settings:
    defaults: {search.max_open_scroll_context: '500'}
checks:
  ES_SEARCH_CONTEXTS:
    severity: warning
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.contexts.scroll]
