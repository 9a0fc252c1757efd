description: 'shop.t: the schema change is PENDING, and began 365 d ago: table is unstable.'
source: https://github.com/apache/doris/issues/16321
state: healthy
changes:
  colocations:
  - {id: '11.7', name: 11_old, is_stable: true}
  jobs:
    0: {kind: schema change, state: PENDING, began_at: '2025-12-26T03:02:10.277372Z', error: table is unstable}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.t]
    causes: [doris.not_stable, doris.jobs.waits_for_tablets]
