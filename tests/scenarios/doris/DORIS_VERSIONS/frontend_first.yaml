description: 'be1/be: runs 2.1.7-rc03, while others run 3.0.'
state: healthy
changes:
  backends:
    0: {version: 2.1.7-rc03}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_VERSIONS:
    severity: warning
    objects: [be1/be]
    causes: [doris.versions.frontend_first]
