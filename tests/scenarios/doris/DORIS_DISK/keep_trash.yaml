description: 'be1/be:/data/1: 92 % full, 120.0 GiB free.'
state: healthy_2
changes:
  databases: $remove
  taken_at: '2027-01-10T02:42:55.015248Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z'}
    1: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z'}
    2: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z', reported_at: '2027-01-10T02:42:50Z', data_bytes: 500,
      trash_bytes: 200}
    1: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z', reported_at: '2027-01-10T02:42:50Z'}
    2: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z', reported_at: '2027-01-10T02:42:50Z'}
    3: {started_at: '2027-01-09T02:42:55Z', heard_at: '2027-01-10T02:42:52Z', reported_at: '2027-01-10T02:42:50Z'}
  disks:
    0: {used_percent: 92.0}
    1: {used_percent: 92.0}
    2: {used_percent: 92.0}
    3: {used_percent: 92.0}
    4: {used_percent: 92.0}
    5: {used_percent: 92.0}
    6: {used_percent: 92.0}
    7: {used_percent: 92.0}
  repositories:
    0: {newest_at: '2027-01-09T23:12:55Z'}
  jobs: []
checks:
  DORIS_DISK:
    severity: critical
    objects: ['be1/be:/data/1', 'be1/be:/data/2', 'be2/be:/data/1', 'be2/be:/data/2', 'be3/be:/data/1', 'be3/be:/data/2',
      'be4/be:/data/1', 'be4/be:/data/2']
    causes: [doris.disk.keep_trash, doris.disk.full]
