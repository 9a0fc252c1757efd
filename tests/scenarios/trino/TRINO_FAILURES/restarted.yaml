description: 'TOO_MANY_REQUESTS_FAILED: 14 queries: Encountered too many errors talking to a worker node. (http://10.0.0.1:8080/v1/task/q.2.0).'
state: healthy_3
changes:
  servers:
    1: {uptime_s: 90.0}
  ended:
    total: 20
    failures:
    - {name: TOO_MANY_REQUESTS_FAILED, type: INTERNAL_ERROR, count: 14, message: 'Encountered too many errors talking
        to a worker node. (http://10.0.0.1:8080/v1/task/q.2.0)'}
checks:
  TRINO_FAILURES:
    severity: critical
    objects: [TOO_MANY_REQUESTS_FAILED]
    causes: [trino.worker.restarted]
