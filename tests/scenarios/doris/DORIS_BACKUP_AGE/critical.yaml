description: 'nightly: has no complete backup.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:40:55.985050Z'
  frontends:
    0: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z'}
    1: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z'}
    2: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z'}
  backends:
    0: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z', reported_at: '2027-01-10T02:40:51Z'}
    1: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z', reported_at: '2027-01-10T02:40:51Z'}
    2: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z', reported_at: '2027-01-10T02:40:51Z'}
    3: {started_at: '2027-01-09T02:40:56Z', heard_at: '2027-01-10T02:40:53Z', reported_at: '2027-01-10T02:40:51Z'}
  repositories:
  - {name: nightly}
  jobs: []
checks:
  DORIS_BACKUP_AGE:
    severity: critical
    objects: [nightly]
    causes: [doris.backup_age]
