description: 'shop.t: the schema change is PENDING, and began 3 h ago.'
source: https://github.com/apache/doris/issues/3105
state: healthy
changes:
  jobs:
    0: {kind: schema change, state: PENDING}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.t]
    causes: [doris.jobs.waits_for_tablets]
