description: 'shop: the replicas of 3 tablets differ.'
state: healthy
changes:
  disks: []
  databases:
    0:
      id: 11
      counts: {Inconsistent: 3}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.tablets.inconsistent]
