description: 'shop.clicks: cancelled 2 m 13 s ago.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:49.743280Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z'}
    1: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z'}
    2: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z', reported_at: '2027-01-10T02:34:44Z'}
    1: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z', reported_at: '2027-01-10T02:34:44Z'}
    2: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z', reported_at: '2027-01-10T02:34:44Z'}
    3: {started_at: '2027-01-09T02:34:49Z', heard_at: '2027-01-10T02:34:46Z', reported_at: '2027-01-10T02:34:44Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:49Z'}
  routine_loads:
    0: {cancelled_at: '2027-01-10T02:32:37Z'}
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: warning
    objects: [shop.clicks]
    causes: [doris.routine_load.cancelled]
