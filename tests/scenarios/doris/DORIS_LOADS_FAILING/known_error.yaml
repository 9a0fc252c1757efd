description: 'shop: 6 of 11 loads failed: tablet writer write failed, res = -215.'
source: https://github.com/apache/doris/issues/1580
state: healthy
changes:
  loads:
  - {database: shop, done: 5, failed: 6, reason: 'tablet writer write failed, res = -215'}
  jobs: []
checks:
  DORIS_LOADS_FAILING:
    severity: warning
    objects: [shop]
    causes: [doris.did_not_find_tablet_load]
