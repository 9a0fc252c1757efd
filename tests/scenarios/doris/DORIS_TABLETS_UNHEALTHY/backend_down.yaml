description: 'shop: 40 of 320 tablets have no good replica, so queries fail; down: be1/be.'
source: https://github.com/apache/doris/issues/13075
state: healthy
changes:
  backends:
    0: {alive: false}
  databases:
    0:
      counts: {Unrecoverable: 40}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: critical
    objects: [shop]
    causes: [doris.tablets.backend_down]
