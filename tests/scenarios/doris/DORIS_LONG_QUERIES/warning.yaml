description: 'fe3/fe: query 5e1-1 of ana (connection 1) has run for 6 h.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:31.321646Z'
  queries:
    2:
      running: 2
      longest: {id: 5e1-1, connection: 1, user: ana, running_s: 21600}
  frontends:
    0: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z'}
    1: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z'}
    2: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
    1: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
    2: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
    3: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:31Z'}
  jobs: []
checks:
  DORIS_LONG_QUERIES:
    severity: warning
    objects: [fe3/fe]
    causes: [doris.long_queries]
