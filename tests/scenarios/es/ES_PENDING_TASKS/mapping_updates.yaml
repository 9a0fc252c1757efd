description: 'The check reports critical: 2 pending tasks; the oldest has waited 1 m: put-mapping [a/b].'
source: https://github.com/elastic/elasticsearch/issues/13361
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 2
    oldest:
    - {source: 'put-mapping [a/b]', priority: HIGH, waited_ms: 60000, executing: true}
    - {source: 'put-mapping [a/b]', priority: HIGH, waited_ms: 60000}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: ['put-mapping [a/b]']
    causes: [es.tasks.mapping_updates]
