description: 'the quorum: the loss of either follower stops all loads.'
state: healthy_2
changes:
  memory: $remove
  views: $remove
  repairs: $remove
  moves: $remove
  repositories: $remove
  quotas: $remove
  taken_at: '2027-01-10T02:35:17.364202Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z'}
    1: {started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z'}
    2: {started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', votes: false}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
  jobs: []
checks:
  DORIS_FE_QUORUM:
    severity: warning
    objects: [the quorum]
    causes: [doris.fe_quorum.two_followers]
