description: 'shop.orders: the schema change is WAITING_TXN, and began 3 h ago.'
state: healthy
changes:
  jobs:
    0: {kind: schema change, name: orders, state: WAITING_TXN}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.waits_for_loads]
