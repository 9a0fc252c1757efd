description: 'be1/be: started 1 m ago.'
state: healthy
changes:
  backends:
    0: {started_at: '2026-12-26T03:01:10.277372Z'}
    1: {started_at: '2026-12-26T03:01:10.277372Z'}
    2: {started_at: '2026-12-26T03:01:10.277372Z'}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_RESTARTED:
    severity: warning
    objects: [be1/be, be2/be, be3/be]
    causes: [doris.restarted]
