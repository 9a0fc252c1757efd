description: 'the quorum: the loss of either follower stops all loads.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:36:18.909494Z'
  unread: {figures/prod/doris/fe3/fe: 'connection refused: nothing listens there (http://127.0.0.1:40057)'}
  servers:
    2: {follows: $remove, settings: $remove, answers: false, error: 'connection refused: nothing listens there (127.0.0.1:34275)'}
  figures: {2: $remove}
  queries: {2: $remove}
  frontends:
    0: {started_at: '2027-01-09T02:36:18Z', heard_at: '2027-01-10T02:36:15Z'}
    1: {started_at: '2027-01-09T02:36:18Z', heard_at: '2027-01-10T02:36:15Z'}
    2: {alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:36:18Z', heard_at: '2027-01-10T02:11:18Z',
      joined: false}
  backends:
    0: {started_at: '2027-01-09T02:36:19Z', heard_at: '2027-01-10T02:36:16Z', reported_at: '2027-01-10T02:36:14Z'}
    1: {started_at: '2027-01-09T02:36:19Z', heard_at: '2027-01-10T02:36:16Z', reported_at: '2027-01-10T02:36:14Z'}
    2: {started_at: '2027-01-09T02:36:19Z', heard_at: '2027-01-10T02:36:16Z', reported_at: '2027-01-10T02:36:14Z'}
    3: {started_at: '2027-01-09T02:36:19Z', heard_at: '2027-01-10T02:36:16Z', reported_at: '2027-01-10T02:36:14Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:06:19Z'}
  jobs: []
checks:
  DORIS_FE_QUORUM:
    severity: warning
    objects: [the quorum]
    causes: [doris.fe_quorum.not_joined]
