description: 'be1/be: 240 tablets left: the scheduler reports `wait txn`.'
state: healthy
changes:
  backends:
    0: {draining: true}
  disks: []
  databases:
    0: {id: 11}
  repairs:
  - {tablet: 7, state: CANCELLED, error: wait txn}
  commits:
  - {database: shop, transaction: 7, label: a, committed_at: '2026-12-25T03:02:10.277372Z'}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.transaction.not_visible]
