description: 'Unknown: no master answers.'
state: healthy
changes:
  frontends:
    1: {is_master: $remove}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_FE_LAG:
    severity: unknown
    objects: []
    causes: [check.no_leader]
