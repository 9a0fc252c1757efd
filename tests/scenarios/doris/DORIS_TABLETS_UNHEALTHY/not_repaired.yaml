description: 'shop: 1 of 320 tablets unhealthy (ReplicaMissing 1).'
source: https://github.com/apache/doris/issues/6561
state: healthy
changes:
  databases:
    0:
      counts: {ReplicaMissing: 1}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.tablets.not_repaired]
