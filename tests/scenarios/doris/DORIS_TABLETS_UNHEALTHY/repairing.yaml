description: 'shop: 30 of 320 tablets unhealthy (Unhealthy 30).'
source: https://github.com/apache/doris/issues/4147
state: healthy
changes:
  databases:
    0:
      counts: {Unhealthy: 30}
  repairs:
  - {tablet: 0, state: FINISHED}
  - {tablet: 1, state: FINISHED}
  - {tablet: 2, state: FINISHED}
  - {tablet: 3, state: FINISHED}
  - {tablet: 4, state: FINISHED}
  - {tablet: 5, state: FINISHED}
  - {tablet: 6, state: FINISHED}
  - {tablet: 7, state: FINISHED}
  - {tablet: 8, state: FINISHED}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.tablets.repairing]
