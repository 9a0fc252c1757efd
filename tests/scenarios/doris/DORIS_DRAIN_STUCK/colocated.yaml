description: 'be1/be: 5 tablets left: Doris does not try to move the replicas of shop.t.'
source: https://github.com/apache/doris/pull/12644
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 5}
  spreads:
  - table: shop.t
    replicas: 1
    backends: [10001, 10002]
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.drain.colocated]
