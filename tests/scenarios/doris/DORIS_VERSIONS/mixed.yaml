description: The servers run different versions (3.0.3, 3.0.8).
state: healthy
changes:
  backends:
    0: {version: 3.0.8-rc01}
  jobs: []
checks:
  DORIS_VERSIONS:
    severity: ok
    objects: []
    causes: [doris.versions.mixed]
