description: 'fe1/fe: no heartbeat for 25 m: java.net.ConnectException: Connection refused; connection refused: nothing
  listens there (127.0.0.1:58729).'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:32.132741Z'
  unread: {figures/prod/doris/fe1/fe: 'connection refused: nothing listens there (http://127.0.0.1:44899)'}
  servers:
    0: {follows: $remove, settings: $remove, answers: false, error: 'connection refused: nothing listens there (127.0.0.1:58729)'}
  figures:
    2: $remove
    0:
      name: prod/doris/fe2/fe
      is_master: true
      images_written: 4
      compaction: {prod/doris/be1/be: 7, prod/doris/be2/be: 7, prod/doris/be3/be: 7, prod/doris/be4/be: 7}
    1: {is_master: $remove, compaction: $remove, name: prod/doris/fe3/fe, images_written: 0}
  queries:
  - {name: prod/doris/fe2/fe}
  - {name: prod/doris/fe3/fe}
  frontends:
    0: {alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:10:32Z'}
    1: {version: 3.1.0, started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z'}
    2: {version: 3.1.0, started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z'}
  backends:
    0: {address: '10.0.0.1:9050', version: 3.1.0, started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z',
      reported_at: '2027-01-10T02:35:27Z'}
    1: {address: '10.0.0.2:9050', version: 3.1.0, started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z',
      reported_at: '2027-01-10T02:35:27Z'}
    2: {address: '10.0.0.3:9050', version: 3.1.0, started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z',
      reported_at: '2027-01-10T02:35:27Z'}
    3: {address: '10.0.0.4:9050', version: 3.1.0, started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z',
      reported_at: '2027-01-10T02:35:27Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:05:32Z'}
  jobs: []
checks:
  DORIS_FE_DOWN:
    severity: critical
    objects: [fe1/fe]
    causes: [doris.fe_down.old_release]
