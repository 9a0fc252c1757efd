description: 'be1/be: shutting down gracefully, and accepts no new queries or loads.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:08.974728Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z'}
    1: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z'}
    2: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z', reported_at: '2027-01-10T02:42:04Z', stopping: true}
    1: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z', reported_at: '2027-01-10T02:42:04Z'}
    2: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z', reported_at: '2027-01-10T02:42:04Z'}
    3: {started_at: '2027-01-09T02:42:09Z', heard_at: '2027-01-10T02:42:06Z', reported_at: '2027-01-10T02:42:04Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:12:09Z'}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: warning
    objects: [be1/be]
    causes: [doris.be_down.stopping]
