description: 'metadata_failure_recovery: true on fe1/fe: at its next start the FE becomes the master of a separate cluster.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:40:53.980058Z'
  servers:
    0:
      settings: {metadata_failure_recovery: 'true'}
  frontends:
    0: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z'}
    1: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z'}
    2: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z'}
  backends:
    0: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
    1: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
    2: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
    3: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:10:54Z'}
  jobs: []
checks:
  DORIS_SETTINGS_LEFT:
    severity: critical
    objects: [metadata_failure_recovery]
    causes: [doris.settings_left]
