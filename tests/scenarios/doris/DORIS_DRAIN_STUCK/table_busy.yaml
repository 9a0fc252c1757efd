description: 'be1/be: 5 tablets left: tables are being altered or restored: shop.orders (RUNNING).'
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 5}
  spreads: []
  jobs:
    0: {kind: rollup, name: orders, state: RUNNING, began_at: '2026-12-26T02:26:16.890572Z'}
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.scheduler.table_busy]
