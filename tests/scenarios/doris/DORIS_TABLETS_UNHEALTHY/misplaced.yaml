description: Joins are slower for 120 tablets outside the place of their colocation group.
state: healthy
changes:
  databases:
    0:
      counts: {ColocateMismatch: 120}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: ok
    objects: []
    causes: [doris.tablets.misplaced]
