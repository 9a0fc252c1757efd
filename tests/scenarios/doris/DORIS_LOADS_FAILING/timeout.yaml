description: 'Unknown: the timeout left no time to query the loads.'
state: healthy
changes:
  loads:
  - database: shop
    oldest_open: {transaction: 7, label: feed, status: PREPARE, began_at: '2026-12-25T23:02:10.277372Z'}
  jobs:
    0: {kind: schema change, name: orders, state: WAITING_TXN}
checks:
  DORIS_LOADS_FAILING:
    severity: unknown
    objects: []
    causes: [doris.query.timeout]
