description: 'shop.orders: the restore is DOWNLOADING, and began 20 h ago.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:48.115905Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z'}
    1: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z'}
    2: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z', reported_at: '2027-01-10T02:34:43Z'}
    1: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z', reported_at: '2027-01-10T02:34:43Z'}
    2: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z', reported_at: '2027-01-10T02:34:43Z'}
    3: {started_at: '2027-01-09T02:34:48Z', heard_at: '2027-01-10T02:34:45Z', reported_at: '2027-01-10T02:34:43Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:48Z'}
  jobs:
    0: {began_at: '2027-01-09T06:34:48Z', ended_at: '2027-01-09T06:34:48Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.slow]
