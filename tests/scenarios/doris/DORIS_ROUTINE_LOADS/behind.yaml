description: shop.clicks is 2400000 records behind.
source: https://github.com/apache/doris/issues/8823
state: healthy
changes:
  routine_loads:
  - {name: shop.clicks, lag: 2400000, committed: 9000, aborted: 3}
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: ok
    objects: []
    causes: [doris.routine_load.behind]
