description: 'PAGE_TRANSPORT_TIMEOUT: 3 queries: Encountered too many errors talking to a worker node. (http://192.168.0.98:30080/v1/task/q.0.0/results/0/0
  - 603 failures).'
source: https://github.com/trinodb/trino/issues/9341
state: healthy_3
changes:
  servers:
    1: {uptime_s: 90000.0}
  nodes:
    1: {uri: 'http://192.168.0.98:30080'}
  ended:
    total: 3
    failures:
    - {name: PAGE_TRANSPORT_TIMEOUT, type: INTERNAL_ERROR, count: 3, message: 'Encountered too many errors talking to
        a worker node. (http://192.168.0.98:30080/v1/task/q.0.0/results/0/0 - 603 failures)'}
checks:
  TRINO_FAILURES:
    severity: critical
    objects: [PAGE_TRANSPORT_TIMEOUT]
    causes: [trino.failures.worker_paused, trino.failures.announced_address]
