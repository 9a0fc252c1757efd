description: 'shop: 1 of 320 tablets unhealthy (VersionIncomplete 1).'
state: healthy
changes:
  databases:
    0:
      counts: {VersionIncomplete: 1}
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
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.scheduler.loop]
