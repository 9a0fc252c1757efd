description: 'shop: 1 load committed but not visible; the oldest is transaction 7 (a), for 35 m 53 s.'
state: healthy
changes:
  commits:
  - {database: shop, transaction: 7, label: a, committed_at: '2026-12-26T02:26:16.890572Z'}
  jobs: []
checks:
  DORIS_LOADS_STUCK:
    severity: critical
    objects: [shop]
    causes: [doris.loads_stuck.not_published]
