description: 'be1/be:/data/1: 86 % full, 120.0 GiB free.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:52.992280Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z'}
    1: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z'}
    2: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z', fullest_percent: 86.0, reported_at: '2027-01-10T02:42:48Z',
      data_bytes: 536870912000}
    1: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z', fullest_percent: 86.0, reported_at: '2027-01-10T02:42:48Z',
      data_bytes: 536870912000}
    2: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z', fullest_percent: 86.0, reported_at: '2027-01-10T02:42:48Z',
      data_bytes: 536870912000}
    3: {started_at: '2027-01-09T02:42:53Z', heard_at: '2027-01-10T02:42:50Z', fullest_percent: 86.0, reported_at: '2027-01-10T02:42:48Z',
      data_bytes: 536870912000}
  disks:
    4: $remove
    5: $remove
    6: $remove
    7: $remove
    0: {used_percent: 86.0}
    1: {backend: 10002, path: /data/1, used_percent: 86.0}
    2: {backend: 10003, used_percent: 86.0}
    3: {backend: 10004, path: /data/1, used_percent: 86.0}
  recycled: {size_bytes: 646392578048, largest: the table logs}
  repositories:
    0: {newest_at: '2027-01-09T23:12:53Z'}
  jobs: []
checks:
  DORIS_DISK:
    severity: warning
    objects: ['be1/be:/data/1', 'be2/be:/data/1', 'be3/be:/data/1', 'be4/be:/data/1']
    causes: [doris.disk.recycle_bin, doris.disk.full]
