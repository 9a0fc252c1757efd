description: 'shop.orders: the schema change is WAITING_TXN, and began 3 h ago.'
state: healthy
changes:
  loads:
  - database: shop
    oldest_open: {transaction: 7, label: feed, status: PREPARE, began_at: '2026-12-25T23:02:10.277372Z'}
  jobs:
    0: {kind: schema change, name: orders, state: WAITING_TXN}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.transaction.open]
