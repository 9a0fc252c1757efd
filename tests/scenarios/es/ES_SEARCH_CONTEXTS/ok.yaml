description: 'The check reports ok: at most 4 % of the search contexts are in use.'
source: https://github.com/YelpArchive/elastalert/issues/2249
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers:
    1: $remove
    2: $remove
    0:
      disks: $remove
      version: 7.0.1
      started_at: '1970-01-01T00:00:00.001000Z'
      heap_used_bytes: 1
      heap_max_bytes: 9
      contexts: {scroll: 20}
  members: {1: $remove, 2: $remove}
  indices: []
  settings:
    defaults: {search.max_open_scroll_context: '500'}
  coordination:
    voting: [node1]
checks:
  ES_SEARCH_CONTEXTS:
    severity: ok
    objects: []
    causes: []
