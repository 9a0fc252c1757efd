description: 'shop: 3 of 320 tablets unhealthy (VersionIncomplete 3).'
state: healthy
changes:
  disks: []
  databases:
    0:
      id: 11
      counts: {VersionIncomplete: 3}
  repairs:
  - {tablet: 7, state: CANCELLED, error: failed to make snapshot}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.scheduler.failed]
