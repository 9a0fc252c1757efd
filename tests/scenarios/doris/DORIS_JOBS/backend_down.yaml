description: 'shop.orders: the backup is SNAPSHOTING, and began 13 h ago.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:28.850346Z'
  servers:
    3: {answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:50173)'}
  memory:
    3: $remove
    0: {name: prod/doris/be2/be}
    1: {name: prod/doris/be3/be}
    2: {name: prod/doris/be4/be}
  frontends:
    0: {started_at: '2027-01-09T02:35:28Z', heard_at: '2027-01-10T02:35:25Z'}
    1: {started_at: '2027-01-09T02:35:28Z', heard_at: '2027-01-10T02:35:25Z'}
    2: {started_at: '2027-01-09T02:35:28Z', heard_at: '2027-01-10T02:35:25Z'}
  backends:
    0: {address: '10.0.0.1:9050', alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:35:28Z',
      heard_at: '2027-01-10T02:10:28Z', reported_at: '2027-01-10T02:35:23Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:28Z', heard_at: '2027-01-10T02:35:25Z', reported_at: '2027-01-10T02:35:23Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:28Z', heard_at: '2027-01-10T02:35:25Z', reported_at: '2027-01-10T02:35:23Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:28Z', heard_at: '2027-01-10T02:35:25Z', reported_at: '2027-01-10T02:35:23Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:05:29Z'}
  jobs:
    0: {kind: backup, state: SNAPSHOTING, began_at: '2027-01-09T13:35:29Z', ended_at: '2027-01-09T13:35:29Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.backend_down]
