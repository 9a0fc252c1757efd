description: 'fe1/fe: 20,000 journal entries behind the master.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:41:56.173921Z'
  frontends:
    0: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z', journal_id: 880000}
    1: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z'}
    2: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z'}
  backends:
    0: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z', reported_at: '2027-01-10T02:41:51Z'}
    1: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z', reported_at: '2027-01-10T02:41:51Z'}
    2: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z', reported_at: '2027-01-10T02:41:51Z'}
    3: {started_at: '2027-01-09T02:41:56Z', heard_at: '2027-01-10T02:41:53Z', reported_at: '2027-01-10T02:41:51Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:11:56Z'}
  jobs: []
checks:
  DORIS_FE_LAG:
    severity: warning
    objects: [fe1/fe]
    causes: [doris.fe_lag]
