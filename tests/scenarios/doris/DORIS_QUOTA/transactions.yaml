description: 'shop: uses 9 of its transaction quota of 9; at the limit, new loads are refused.'
state: healthy
changes:
  disks: []
  databases:
    0: {id: 11}
  quotas:
  - {database: shop, kind: transaction, used: 9, limit: 9}
  jobs: []
checks:
  DORIS_QUOTA:
    severity: critical
    objects: [shop]
    causes: [doris.quota.transactions]
