description: 'fe1/fe: runs 3.0.3-rc01-62a58bf, while others run 3.1.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:31.478680Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:31Z', heard_at: '2027-01-10T02:35:28Z'}
    1: {version: 3.1.0, started_at: '2027-01-09T02:35:31Z', heard_at: '2027-01-10T02:35:28Z'}
    2: {started_at: '2027-01-09T02:35:31Z', heard_at: '2027-01-10T02:35:28Z'}
  backends:
    0: {address: '10.0.0.1:9050', version: 3.1.0, started_at: '2027-01-10T01:35:31Z', heard_at: '2027-01-10T02:35:28Z',
      reported_at: '2027-01-10T02:35:26Z'}
    1: {address: '10.0.0.2:9050', version: 3.1.0, started_at: '2027-01-09T02:35:31Z', heard_at: '2027-01-10T02:35:28Z',
      reported_at: '2027-01-10T02:35:26Z'}
    2: {address: '10.0.0.3:9050', version: 3.1.0, started_at: '2027-01-09T02:35:31Z', heard_at: '2027-01-10T02:35:28Z',
      reported_at: '2027-01-10T02:35:26Z'}
    3: {address: '10.0.0.4:9050', version: 3.1.0, started_at: '2027-01-09T02:35:31Z', heard_at: '2027-01-10T02:35:28Z',
      reported_at: '2027-01-10T02:35:26Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:05:31Z'}
  jobs: []
checks:
  DORIS_VERSIONS:
    severity: warning
    objects: [fe1/fe, fe3/fe]
    causes: [doris.versions.master_first]
