description: 'The check reports warning: delete/delete failed: index [a] is the write index for data stream [b] (1 index:
  .ds-b-1).'
source: https://github.com/elastic/elasticsearch/issues/68794
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: .ds-b-1, action: delete, step: delete, error: 'index [a] is the write index for data stream [b]'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [.ds-b-1]
    causes: [es.lifecycle.write_index, es.lifecycle.retry]
