description: 'be1/be:/data/1: 100 % full, 120.0 GiB free at its last report.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:26.684091Z'
  servers:
    3: {answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:37799)'}
  memory:
    3: $remove
    0: {name: prod/doris/be2/be}
    1: {name: prod/doris/be3/be}
    2: {name: prod/doris/be4/be}
  frontends:
    0: {started_at: '2027-01-09T02:35:26Z', heard_at: '2027-01-10T02:35:23Z'}
    1: {started_at: '2027-01-09T02:35:26Z', heard_at: '2027-01-10T02:35:23Z'}
    2: {started_at: '2027-01-09T02:35:26Z', heard_at: '2027-01-10T02:35:23Z'}
  backends:
    0: {address: '10.0.0.1:9050', alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:35:26Z',
      heard_at: '2027-01-10T02:10:26Z', fullest_percent: 99.5, reported_at: '2027-01-10T02:35:21Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:26Z', heard_at: '2027-01-10T02:35:23Z', reported_at: '2027-01-10T02:35:21Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:26Z', heard_at: '2027-01-10T02:35:23Z', reported_at: '2027-01-10T02:35:21Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:26Z', heard_at: '2027-01-10T02:35:23Z', reported_at: '2027-01-10T02:35:21Z'}
  disks:
    7: $remove
    0: {used_percent: 99.5}
    1: {backend: 10002, path: /data/1, used_percent: 41.5}
    2: {path: /data/2, used_percent: 38.0}
    3: {backend: 10003, path: /data/1, used_percent: 41.5}
    4: {path: /data/2, used_percent: 38.0}
    5: {backend: 10004, path: /data/1, used_percent: 41.5}
    6: {path: /data/2, used_percent: 38.0}
  repositories:
    0: {newest_at: '2027-01-09T23:05:26Z'}
  jobs: []
checks:
  DORIS_DISK:
    severity: critical
    objects: ['be1/be:/data/1']
    causes: [doris.disk.too_full_to_start]
