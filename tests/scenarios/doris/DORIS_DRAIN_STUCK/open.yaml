description: 'be1/be: 5 tablets left: a replica is dropped only after earlier loads have ended.'
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 5}
  databases:
    0:
      counts: {ReplicaRelocating: 5}
  spreads: []
  colocations:
  - {id: '11.7', name: 11_orders, is_stable: false, error: no backend}
  loads:
  - database: shop
    oldest_open: {transaction: 7, label: flink_9, status: PRECOMMITTED, began_at: '2026-12-26T00:26:16.890572Z'}
  jobs:
    0: {kind: rollup, name: orders, state: RUNNING, began_at: '2026-12-26T02:26:16.890572Z'}
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.transaction.open]
