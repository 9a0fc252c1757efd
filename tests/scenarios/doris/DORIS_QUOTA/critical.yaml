description: 'shop: uses 3.0 TiB of its data quota of 3.0 TiB; at the limit, loads are refused.'
source: https://github.com/apache/doris/issues/5745
state: healthy
changes:
  quotas:
  - {database: shop, kind: data, used: 3299608625152, limit: 3298534883328}
  jobs: []
checks:
  DORIS_QUOTA:
    severity: critical
    objects: [shop]
    causes: [doris.quota]
