description: 'be4/be: 240 tablets left: the scheduler reports `unable to find dest path for new replica`.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:40:49.673013Z'
  frontends:
    0: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z'}
    1: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z'}
    2: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z'}
  backends:
    0: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z', reported_at: '2027-01-10T02:40:44Z'}
    1: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z', reported_at: '2027-01-10T02:40:44Z'}
    2: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z', reported_at: '2027-01-10T02:40:44Z'}
    3: {started_at: '2027-01-09T02:40:49Z', heard_at: '2027-01-10T02:40:46Z', draining: true, reported_at: '2027-01-10T02:40:44Z'}
  repairs:
  - {tablet: 500, state: CANCELLED, error: unable to find dest path for new replica, need: REPLICA_RELOCATING}
  spreads:
    0:
      leaving: []
  repositories:
    0: {newest_at: '2027-01-09T23:10:50Z'}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be4/be]
    causes: [doris.scheduler.no_destination]
