description: 'PAGE_TRANSPORT_TIMEOUT: 6 queries: Encountered too many errors talking to a worker node. (http://10.0.0.9:8080/v1/task/1/results/0/0).'
source: https://github.com/trinodb/trino/issues/22483
state: healthy_3
changes:
  ended:
    total: 30
    failures:
    - {name: PAGE_TRANSPORT_TIMEOUT, type: INTERNAL_ERROR, count: 6, message: 'Encountered too many errors talking to
        a worker node. (http://10.0.0.9:8080/v1/task/1/results/0/0)'}
checks:
  TRINO_FAILURES:
    severity: warning
    objects: [PAGE_TRANSPORT_TIMEOUT]
    causes: [trino.no_answer, trino.failures.unknown_address]
