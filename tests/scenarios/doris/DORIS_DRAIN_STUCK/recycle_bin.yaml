description: 'be1/be: 5 tablets left: Doris has no tablet to move, so these may belong to dropped tables.'
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 5}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.drain.recycle_bin]
