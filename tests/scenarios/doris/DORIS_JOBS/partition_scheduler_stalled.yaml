description: 'shop.orders: Doris has not maintained its dynamic partitions for 1 d 6 h.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:43:01.778750Z'
  frontends:
    0: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z'}
    1: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z'}
    2: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z'}
  backends:
    0: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z', reported_at: '2027-01-10T02:42:56Z'}
    1: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z', reported_at: '2027-01-10T02:42:56Z'}
    2: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z', reported_at: '2027-01-10T02:42:56Z'}
    3: {started_at: '2027-01-09T02:43:01Z', heard_at: '2027-01-10T02:42:58Z', reported_at: '2027-01-10T02:42:56Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:13:01Z'}
  jobs:
    0: {ended_at: $remove, kind: dynamic partition, state: LATE, began_at: '2027-01-08T20:43:02Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.partition_scheduler_stalled]
