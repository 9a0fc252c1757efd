description: 'The check reports warning: shrink/shrunk-shards-allocated is stuck (1 index: logs-7).'
source: https://github.com/elastic/elasticsearch/issues/56062
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-7, action: shrink, step: shrunk-shards-allocated, since: '2026-11-15T00:00:00Z', waits_for: Waiting
        for shrunk index to be created}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-7]
    causes: [es.lifecycle.shrunk_index_missing]
