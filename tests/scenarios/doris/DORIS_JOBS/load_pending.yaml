description: 'shop.orders: the broker load is PENDING, and began 2 h ago.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:32.327137Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z'}
    1: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z'}
    2: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z', reported_at: '2027-01-10T02:34:27Z'}
    1: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z', reported_at: '2027-01-10T02:34:27Z'}
    2: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z', reported_at: '2027-01-10T02:34:27Z'}
    3: {started_at: '2027-01-09T02:34:32Z', heard_at: '2027-01-10T02:34:29Z', reported_at: '2027-01-10T02:34:27Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:32Z'}
  jobs:
    0: {ended_at: $remove, kind: broker load, state: PENDING, began_at: '2027-01-10T00:34:32Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.load_pending]
