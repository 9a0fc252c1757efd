description: 'fe1/fe: the cluster does not list this server.'
source: https://github.com/apache/doris/issues/3545
state: healthy
changes:
  servers:
    0:
      follows: 127.0.0.1:9011
      settings: {disable_balance: 'false', qe_max_connection: '1024'}
    1:
      settings: {disable_balance: 'true', qe_max_connection: '1024'}
    2:
      settings: {disable_balance: 'false', qe_max_connection: '1024'}
    3: {settings: $remove}
    4: {settings: $remove}
    5: {settings: $remove, answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:37401)'}
    6: {settings: $remove}
  frontends:
    2: $remove
    0: {address: '127.0.0.1:9012', instance: prod/doris/fe2/fe, is_master: true, journal_id: 900000}
    1: {is_master: $remove, address: '127.0.0.1:9013', instance: prod/doris/fe3/fe, journal_id: 899997}
  backends:
    0: {address: '127.0.0.1:9051', fullest_percent: 41.5}
    1: {address: '127.0.0.1:9052', fullest_percent: 41.5}
    2: {address: '127.0.0.1:9053', alive: false, error: 'java.net.ConnectException: Connection refused', fullest_percent: 96.0}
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
      counts: {ReplicaMissing: 2}
      examples:
        ReplicaMissing: [7, 8]
  repairs:
  - {tablet: 500, state: PENDING, error: unable to find dest path for new replica}
  jobs: []
checks:
  DORIS_FE_DOWN:
    severity: warning
    objects: [fe1/fe]
    causes: [doris.member.not_listed]
