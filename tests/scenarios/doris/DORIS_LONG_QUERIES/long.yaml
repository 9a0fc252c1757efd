description: Query 5e1-0 has run for 15 m on fe1/fe.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:32.655989Z'
  queries:
    0:
      running: 1
      longest: {id: 5e1-0, connection: 0, user: ana, running_s: 900}
  memory:
    0: {used_bytes: 54760833024}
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
  jobs: []
checks:
  DORIS_LONG_QUERIES:
    severity: ok
    objects: []
    causes: [doris.queries.long]
