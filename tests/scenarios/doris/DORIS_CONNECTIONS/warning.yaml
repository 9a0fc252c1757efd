description: 'fe3/fe: uses 900 of 1024 connections.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:40:38.180840Z'
  figures:
    2: {connections: 900}
  frontends:
    0: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z'}
    1: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z'}
    2: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z'}
  backends:
    0: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z', reported_at: '2027-01-10T02:40:33Z'}
    1: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z', reported_at: '2027-01-10T02:40:33Z'}
    2: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z', reported_at: '2027-01-10T02:40:33Z'}
    3: {started_at: '2027-01-09T02:40:38Z', heard_at: '2027-01-10T02:40:35Z', reported_at: '2027-01-10T02:40:33Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:10:38Z'}
  jobs: []
checks:
  DORIS_CONNECTIONS:
    severity: warning
    objects: [fe3/fe]
    causes: [doris.connections]
