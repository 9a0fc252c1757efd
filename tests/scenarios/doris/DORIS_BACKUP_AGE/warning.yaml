description: 'nightly: the newest backup, shop, is 1 d 6 h old.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:40:55.023370Z'
  frontends:
    0: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z'}
    1: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z'}
    2: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z'}
  backends:
    0: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z', reported_at: '2027-01-10T02:40:50Z'}
    1: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z', reported_at: '2027-01-10T02:40:50Z'}
    2: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z', reported_at: '2027-01-10T02:40:50Z'}
    3: {started_at: '2027-01-09T02:40:55Z', heard_at: '2027-01-10T02:40:52Z', reported_at: '2027-01-10T02:40:50Z'}
  repositories:
    0: {newest_at: '2027-01-08T20:10:55Z'}
  jobs: []
checks:
  DORIS_BACKUP_AGE:
    severity: warning
    objects: [nightly]
    causes: [doris.backup_age]
