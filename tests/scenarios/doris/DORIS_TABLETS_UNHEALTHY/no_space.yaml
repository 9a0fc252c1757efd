description: 'shop: 3 of 320 tablets unhealthy (ReplicaMissing 3).'
state: healthy
changes:
  disks:
  - {backend: 10001, path: /d, used_percent: 96.0}
  - {backend: 10002, path: /d, used_percent: 96.0}
  databases:
    0:
      id: 11
      counts: {ReplicaMissing: 3}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.scheduler.no_space]
