description: 'shop: 1 load committed but not visible; the oldest is transaction 70 (load_0), for 10 m 1 s.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:52.652849Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z'}
    1: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z'}
    2: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z', reported_at: '2027-01-10T02:34:47Z'}
    1: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z', reported_at: '2027-01-10T02:34:47Z'}
    2: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z', reported_at: '2027-01-10T02:34:47Z'}
    3: {started_at: '2027-01-09T02:34:52Z', heard_at: '2027-01-10T02:34:49Z', reported_at: '2027-01-10T02:34:47Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:52Z'}
  commits:
  - {database: shop, transaction: 70, label: load_0, committed_at: '2027-01-10T02:24:52Z'}
  loads:
    0: {database: scratch, done: 0}
    1:
      database: shop
      done: 1
      led_by: []
  jobs: []
checks:
  DORIS_LOADS_STUCK:
    severity: warning
    objects: [shop]
    causes: [doris.loads_stuck.not_published]
