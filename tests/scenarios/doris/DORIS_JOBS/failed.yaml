description: 'shop.t: the restore failed 10 m ago: odd.'
state: healthy
changes:
  jobs:
    0: {began_at: $remove, kind: restore, state: CANCELLED, ended_at: '2026-12-26T02:52:10.277372Z', error: odd}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.t]
    causes: [doris.jobs.failed, doris.jobs.restore_unfinished]
