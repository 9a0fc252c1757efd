description: 'fe1/fe: 60,000 journal entries behind the master.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:32.800919Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z', journal_id: 840000}
    1: {started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z'}
    2: {started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z', reported_at: '2027-01-10T02:35:27Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z', reported_at: '2027-01-10T02:35:27Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z', reported_at: '2027-01-10T02:35:27Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:32Z', heard_at: '2027-01-10T02:35:29Z', reported_at: '2027-01-10T02:35:27Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:05:33Z'}
  jobs: []
checks:
  DORIS_FE_LAG:
    severity: critical
    objects: [fe1/fe]
    causes: [doris.fe_lag]
