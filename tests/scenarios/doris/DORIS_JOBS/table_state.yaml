description: 'shop.orders: the table is in state RESTORE without such a job, so it accepts no ALTER.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:41.715899Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z'}
    1: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z'}
    2: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
    1: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
    2: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
    3: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:41Z'}
  jobs:
  - {kind: table state, database: shop, name: orders, state: RESTORE}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.table_state, doris.jobs.restore_unfinished]
