description: 'shop: 1 of 320 tablets unhealthy (ReplicaMissing 1).'
state: healthy
changes:
  disks: $remove
  backends:
    0: {instance: $remove, address: 'h0:9050', id: 0}
    1: {instance: $remove, address: 'h0:9051', id: 1}
    2: {instance: $remove, address: 'h1:9050', heard_at: '2026-12-26T03:02:07Z', id: 2}
    3: {instance: $remove, address: 'h1:9051', id: 3}
  databases:
    0:
      counts: {ReplicaMissing: 1}
  repairs:
  - {tablet: 70, state: PENDING, error: unable to find dest path for new replica}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.scheduler.no_destination]
