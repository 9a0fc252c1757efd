description: 'shop: 6 of 6 loads failed, such as ended_0: odd.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:47.214733Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z'}
    1: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z'}
    2: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z', reported_at: '2027-01-10T02:34:42Z'}
    1: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z', reported_at: '2027-01-10T02:34:42Z'}
    2: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z', reported_at: '2027-01-10T02:34:42Z'}
    3: {started_at: '2027-01-09T02:34:47Z', heard_at: '2027-01-10T02:34:44Z', reported_at: '2027-01-10T02:34:42Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:47Z'}
  loads:
    0: {done: 0, failed: 6, reason: odd, label: ended_0, failed_at: '2027-01-10T02:33:47Z'}
  jobs: []
checks:
  DORIS_LOADS_FAILING:
    severity: warning
    objects: [shop]
    causes: [doris.loads_failing.unrecognized]
