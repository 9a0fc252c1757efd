description: There is a redundant replica of 600 tablets.
state: healthy
changes:
  databases:
    0:
      tablets: 3200
      counts: {Redundant: 600}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: ok
    objects: []
    causes: [doris.tablets.redundant]
