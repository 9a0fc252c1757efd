description: 'shop: uses 1,000 of its transaction quota of 1,000; at the limit, new loads are refused.'
source: https://github.com/apache/doris/issues/28227
state: healthy
changes:
  quotas:
  - {database: shop, kind: transaction, used: 1000, limit: 1000}
  loads:
  - database: shop
    done: 0
    oldest_open: {transaction: 5, label: l1, status: PREPARE, began_at: '2026-12-25T22:02:10.277372Z'}
  jobs: []
checks:
  DORIS_QUOTA:
    severity: critical
    objects: [shop]
    causes: [doris.quota.transactions, doris.transaction.open]
