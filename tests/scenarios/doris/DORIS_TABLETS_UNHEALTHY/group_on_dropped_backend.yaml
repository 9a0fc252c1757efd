description: 'g: this colocation group has buckets on a dropped BE (77).'
source: https://github.com/apache/doris/issues/7019
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:55.995132Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z'}
    1: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z'}
    2: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z', reported_at: '2027-01-10T02:34:51Z'}
    1: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z', reported_at: '2027-01-10T02:34:51Z'}
    2: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z', reported_at: '2027-01-10T02:34:51Z'}
    3: {started_at: '2027-01-09T02:34:56Z', heard_at: '2027-01-10T02:34:53Z', reported_at: '2027-01-10T02:34:51Z'}
  colocations:
  - id: '11.7'
    name: g
    is_stable: true
    backends: [77, 10001, 10002, 10003, 10004]
  repositories:
    0: {newest_at: '2027-01-09T23:04:56Z'}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [g]
    causes: [doris.tablets.group_on_dropped_backend]
