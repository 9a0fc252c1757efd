description: 'shop.clicks: 10,000,000,000 records behind.'
source: https://github.com/apache/doris/issues/8823
state: healthy
changes:
  routine_loads:
  - {name: shop.clicks, lag: 10000000000, committed: 9000, aborted: 3}
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: warning
    objects: [shop.clicks]
    causes: [doris.routine_load.lag]
