description: shop.clicks is still at OFFSET_END.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:50.002734Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z'}
    1: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z'}
    2: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z', reported_at: '2027-01-10T02:42:45Z'}
    1: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z', reported_at: '2027-01-10T02:42:45Z'}
    2: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z', reported_at: '2027-01-10T02:42:45Z'}
    3: {started_at: '2027-01-09T02:42:50Z', heard_at: '2027-01-10T02:42:47Z', reported_at: '2027-01-10T02:42:45Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:12:50Z'}
  routine_loads:
    0:
      offsets:
      - [0, OFFSET_END]
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: ok
    objects: []
    causes: [doris.routine_load.read_nothing]
