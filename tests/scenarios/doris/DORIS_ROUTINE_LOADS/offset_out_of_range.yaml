description: shop.clicks has an offset past the end of a partition.
source: https://github.com/apache/doris/pull/30136
state: healthy_2
changes:
  taken_at: '2027-01-10T02:36:48.933794Z'
  frontends:
    0: {started_at: '2027-01-09T02:36:48Z', heard_at: '2027-01-10T02:36:45Z'}
    1: {started_at: '2027-01-09T02:36:48Z', heard_at: '2027-01-10T02:36:45Z'}
    2: {started_at: '2027-01-09T02:36:48Z', heard_at: '2027-01-10T02:36:45Z'}
  backends:
    0: {started_at: '2027-01-09T02:36:49Z', heard_at: '2027-01-10T02:36:46Z', reported_at: '2027-01-10T02:36:44Z'}
    1: {started_at: '2027-01-09T02:36:49Z', heard_at: '2027-01-10T02:36:46Z', reported_at: '2027-01-10T02:36:44Z'}
    2: {started_at: '2027-01-09T02:36:49Z', heard_at: '2027-01-10T02:36:46Z', reported_at: '2027-01-10T02:36:44Z'}
    3: {started_at: '2027-01-09T02:36:49Z', heard_at: '2027-01-10T02:36:46Z', reported_at: '2027-01-10T02:36:44Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:06:49Z'}
  routine_loads:
    0:
      past_the_end: [0]
      committed: 0
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: ok
    objects: []
    causes: [doris.routine_load.offset_out_of_range]
