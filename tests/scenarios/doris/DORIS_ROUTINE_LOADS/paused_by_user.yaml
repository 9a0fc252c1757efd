description: A user has paused shop.clicks.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:35.706656Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z'}
    1: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z'}
    2: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z', reported_at: '2027-01-10T02:34:30Z'}
    1: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z', reported_at: '2027-01-10T02:34:30Z'}
    2: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z', reported_at: '2027-01-10T02:34:30Z'}
    3: {started_at: '2027-01-09T02:34:35Z', heard_at: '2027-01-10T02:34:32Z', reported_at: '2027-01-10T02:34:30Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:35Z'}
  routine_loads:
    0: {paused: true, paused_at: '2027-01-10T00:32:55Z', reason: 'ErrorReason{code=errCode = 100, msg=''User root pauses
        routine load job''}'}
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: ok
    objects: []
    causes: [doris.routine_load.paused_by_user]
