description: 'shop.clicks: 3 records behind, and all 40 tasks were aborted.'
source: https://github.com/apache/doris/issues/33494
state: healthy_2
changes:
  taken_at: '2027-01-10T02:36:40.609931Z'
  frontends:
    0: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z'}
    1: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z'}
    2: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z'}
  backends:
    0: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z', reported_at: '2027-01-10T02:36:35Z'}
    1: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z', reported_at: '2027-01-10T02:36:35Z'}
    2: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z', reported_at: '2027-01-10T02:36:35Z'}
    3: {started_at: '2027-01-09T02:36:40Z', heard_at: '2027-01-10T02:36:37Z', reported_at: '2027-01-10T02:36:35Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:06:40Z'}
  routine_loads:
    0: {lag: 3, committed: 0, aborted: 40}
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: warning
    objects: [shop.clicks]
    causes: [doris.routine_load.tasks_abort]
