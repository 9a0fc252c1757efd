description: In shop, 1 load failed in the last 15 minutes.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:50.385811Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z'}
    1: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z'}
    2: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z', reported_at: '2027-01-10T02:34:45Z'}
    1: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z', reported_at: '2027-01-10T02:34:45Z'}
    2: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z', reported_at: '2027-01-10T02:34:45Z'}
    3: {started_at: '2027-01-09T02:34:50Z', heard_at: '2027-01-10T02:34:47Z', reported_at: '2027-01-10T02:34:45Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:50Z'}
  routine_loads:
    0: {lag: 9000}
  loads:
    0: {done: 0, failed: 1, reason: odd, label: ended_0, failed_at: '2027-01-10T02:34:41Z'}
  jobs:
    0: {kind: schema change, state: RUNNING, began_at: '2027-01-10T02:29:50Z', ended_at: '2027-01-10T02:29:50Z'}
    1: {kind: rollup, database: shop, name: orders, state: CANCELLED, began_at: '2027-01-10T02:33:50Z', ended_at: '2027-01-10T02:33:50Z',
      error: user cancelled}
    2: {kind: restore, database: shop, name: '*', state: null, error: 'SHOW RESTORE FROM `shop`: Unsupported operation'}
checks:
  DORIS_LOADS_FAILING:
    severity: ok
    objects: []
    causes: [doris.loads_failing.few]
