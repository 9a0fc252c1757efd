description: 'The check reports critical: 5200 pending tasks; the oldest has waited 10 h 16 m: ilm-execute-cluster-state-steps.'
source: https://github.com/elastic/elasticsearch/issues/155304
state: healthy
changes:
  indices: []
  pending_tasks:
    count: 5200
    oldest:
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: ilm-execute-cluster-state-steps, waited_ms: 37000000}
    - {source: shard-failed, priority: HIGH, waited_ms: 900, executing: true}
checks:
  ES_PENDING_TASKS:
    severity: critical
    objects: [ilm-execute-cluster-state-steps]
    causes: [es.tasks.failing_shards]
