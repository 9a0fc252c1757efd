description: 'shop: 2 of 320 tablets unhealthy (ReplicaMissingForTag 2).'
source: https://github.com/apache/doris/pull/22861
state: healthy
changes:
  databases:
    0:
      counts: {ReplicaMissingForTag: 2}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.tablets.wrong_tag]
