description: 'be1/be: 5 tablets left: the same tablets are repaired over and over.'
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 5}
  databases:
    0:
      counts: {ReplicaRelocating: 5}
  repairs:
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  spreads: []
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.scheduler.loop]
