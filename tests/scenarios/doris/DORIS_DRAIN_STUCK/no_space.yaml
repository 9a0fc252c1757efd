description: 'be4/be: 240 tablets left: every disk of be1/be, be2/be, be3/be is over 85 % full or has less than 2.0 GiB
  free.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:21.064076Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z'}
    1: {started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z'}
    2: {started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z', reported_at: '2027-01-10T02:35:16Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z', reported_at: '2027-01-10T02:35:16Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z', reported_at: '2027-01-10T02:35:16Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:21Z', heard_at: '2027-01-10T02:35:18Z', draining: true,
      reported_at: '2027-01-10T02:35:16Z'}
  disks:
    0: {free_bytes: 1073741824}
    1: {free_bytes: 1073741824}
    2: {free_bytes: 1073741824}
    3: {free_bytes: 1073741824}
    4: {free_bytes: 1073741824}
    5: {free_bytes: 1073741824}
    6: {free_bytes: 1073741824}
    7: {free_bytes: 1073741824}
  databases:
    0:
      counts: {ReplicaRelocating: 1}
      examples:
        ReplicaRelocating: [7]
  spreads:
    0:
      leaving: []
  repositories:
    0: {newest_at: '2027-01-09T23:05:21Z'}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be4/be]
    causes: [doris.drain.no_space]
