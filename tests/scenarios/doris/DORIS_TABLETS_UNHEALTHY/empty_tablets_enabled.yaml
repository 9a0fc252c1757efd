description: 'shop: 1 of 320 tablets have no good replica, so queries fail.'
source: https://github.com/apache/doris/issues/20208
state: healthy
changes:
  servers:
    0:
      settings: {recover_with_empty_tablet: 'true'}
    1:
      settings: {recover_with_empty_tablet: 'true'}
    2:
      settings: {recover_with_empty_tablet: 'true'}
    3: {settings: $remove}
    4: {settings: $remove}
    5: {settings: $remove, answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:37401)'}
    6: {settings: $remove}
  backends:
    0: {address: '127.0.0.1:9051', fullest_percent: 41.5}
    1: {address: '127.0.0.1:9052', fullest_percent: 41.5}
    2: {address: '127.0.0.1:9053', error: 'java.net.ConnectException: Connection refused', fullest_percent: 96.0}
    3: {address: '127.0.0.1:9054', draining: true, fullest_percent: 41.5}
  disks:
    0: {used_percent: 41.5}
    1: {used_percent: 38.0}
    2: {used_percent: 41.5}
    3: {used_percent: 38.0}
    4: {used_percent: 96.0}
    5: {used_percent: 41.5}
    6: {used_percent: 38.0}
  databases:
    0:
      id: 11
      counts: {Unrecoverable: 1}
  repairs:
  - {tablet: 500, state: PENDING, error: unable to find dest path for new replica}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: critical
    objects: [shop]
    causes: [doris.tablets.empty_tablets_enabled, doris.tablets.lost]
