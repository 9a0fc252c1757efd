description: be4/be is empty, but still listed.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:22.046651Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z'}
    1: {started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z'}
    2: {started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z', reported_at: '2027-01-10T02:35:17Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z', reported_at: '2027-01-10T02:35:17Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z', reported_at: '2027-01-10T02:35:17Z'}
    3: {tablets: $remove, address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:22Z', heard_at: '2027-01-10T02:35:19Z',
      draining: true, reported_at: '2027-01-10T02:35:17Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:05:22Z'}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: ok
    objects: []
    causes: [doris.drain.empty_but_listed]
