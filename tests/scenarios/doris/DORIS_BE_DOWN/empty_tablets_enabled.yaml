description: 'be1/be: no heartbeat for 25 m: java.net.ConnectException: Connection refused; connection refused: nothing
  listens there (http://127.0.0.1:60603).'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:55.947643Z'
  servers:
    1:
      settings: {recover_with_empty_tablet: 'true'}
    3: {answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:60603)'}
  memory:
    3: $remove
    0: {name: prod/doris/be2/be}
    1: {name: prod/doris/be3/be}
    2: {name: prod/doris/be4/be}
  frontends:
    0: {started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:42:53Z'}
    1: {started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:42:53Z'}
    2: {started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:42:53Z'}
  backends:
    0: {alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:17:56Z',
      reported_at: '2027-01-10T02:42:51Z'}
    1: {started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:42:53Z', reported_at: '2027-01-10T02:42:51Z'}
    2: {started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:42:53Z', reported_at: '2027-01-10T02:42:51Z'}
    3: {started_at: '2027-01-09T02:42:56Z', heard_at: '2027-01-10T02:42:53Z', reported_at: '2027-01-10T02:42:51Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:12:56Z'}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: critical
    objects: [be1/be]
    causes: [doris.be_down.empty_tablets_enabled, doris.be_down.crashed]
