description: 'fe1/fe: follows fe3/fe, but the master is fe2/fe.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:01.047873Z'
  servers:
    0: {follows: '127.0.0.1:9013'}
  frontends:
    0: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z'}
    1: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z'}
    2: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
    1: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
    2: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
    3: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:12:01Z'}
  jobs: []
checks:
  DORIS_FE_QUORUM:
    severity: warning
    objects: [fe1/fe]
    causes: [doris.fe_quorum.wrong_master]
