description: 'be1/be: 1 tablet left: no tablet was moved in the last 10 m.'
source: https://github.com/apache/doris/issues/8514
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 1}
    1: {tablets: $remove}
    2: {tablets: $remove}
    3: {tablets: $remove}
  databases:
    0:
      tablets: 1
      counts: {ReplicaRelocating: 1}
  spreads:
  - {table: shop.t, replicas: 1}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.drain.idle]
