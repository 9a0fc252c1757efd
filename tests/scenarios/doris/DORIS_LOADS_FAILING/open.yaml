description: The load label3 of shop has been open for 30 m.
source: https://github.com/apache/doris/issues/4657
state: healthy
changes:
  loads:
  - database: shop
    done: 0
    oldest_open: {transaction: 7, label: label3, status: PREPARE, began_at: '2026-12-26T02:32:10.277372Z'}
  jobs: []
checks:
  DORIS_LOADS_FAILING:
    severity: ok
    objects: []
    causes: [doris.transaction.open]
