description: 'The check reports critical: 1 pending task; the oldest has waited 1 h 56 m: reroute_after_cluster_update_settings.'
source: https://github.com/elastic/elasticsearch/issues/9602
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 1
    oldest:
    - {source: reroute_after_cluster_update_settings, waited_ms: 7000000, executing: true}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: [reroute_after_cluster_update_settings]
    causes: [es.tasks.recoveries]
