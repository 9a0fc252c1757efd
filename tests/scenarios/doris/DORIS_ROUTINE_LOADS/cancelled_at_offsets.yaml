description: 'shop.clicks: cancelled 1 m 1 s ago: table not found.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:51.999868Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z'}
    1: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z'}
    2: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z', reported_at: '2027-01-10T02:42:47Z'}
    1: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z', reported_at: '2027-01-10T02:42:47Z'}
    2: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z', reported_at: '2027-01-10T02:42:47Z'}
    3: {started_at: '2027-01-09T02:42:52Z', heard_at: '2027-01-10T02:42:49Z', reported_at: '2027-01-10T02:42:47Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:12:52Z'}
  routine_loads:
    0:
      reason: table not found
      cancelled_at: '2027-01-10T02:41:51Z'
      offsets:
      - [0, '42']
      - [2, OFFSET_BEGINNING]
      - [10, '0']
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: warning
    objects: [shop.clicks]
    causes: [doris.routine_load.cancelled_at_offsets]
