description: 'be4/be: the BE reports no disk, so it takes no replicas.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:37.711719Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z'}
    1: {started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z'}
    2: {started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z', reported_at: '2027-01-10T02:34:32Z'}
    1: {started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z', reported_at: '2027-01-10T02:34:32Z'}
    2: {started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z', reported_at: '2027-01-10T02:34:32Z'}
    3: {tablets: $remove, free_bytes: $remove, fullest_percent: $remove, started_at: '2027-01-09T02:34:37Z', heard_at: '2027-01-10T02:34:34Z',
      reported_at: '2027-01-10T02:34:32Z'}
  disks: {6: $remove, 7: $remove}
  repositories:
    0: {newest_at: '2027-01-09T23:04:37Z'}
  jobs: []
checks:
  DORIS_DISK:
    severity: warning
    objects: [be4/be]
    causes: [doris.disk.not_reported]
