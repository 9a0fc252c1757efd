description: '0 of 320 tablets need repair, 0 unrecoverable; colocation groups not read: 11_old (refused, or there was
  no time).'
source: https://github.com/apache/doris/issues/3238
state: healthy
changes:
  colocations:
  - {id: '11.7', name: 11_old, is_stable: false}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: unknown
    objects: []
    causes: [doris.query.timeout, doris.tablets.unstable_group]
