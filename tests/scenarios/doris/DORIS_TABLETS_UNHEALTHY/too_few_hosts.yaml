description: 'shop: 3 of 320 tablets unhealthy (ReplicaMissing 3).'
state: healthy
changes:
  backends: {2: $remove, 3: $remove}
  disks: []
  databases:
    0:
      id: 11
      counts: {ReplicaMissing: 3}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.scheduler.too_few_hosts]
