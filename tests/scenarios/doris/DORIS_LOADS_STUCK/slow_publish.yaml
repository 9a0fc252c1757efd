description: A load of shop has been committed but not visible for 2 m.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:42.969863Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z'}
    1: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z'}
    2: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z', reported_at: '2027-01-10T02:34:38Z'}
    1: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z', reported_at: '2027-01-10T02:34:38Z'}
    2: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z', reported_at: '2027-01-10T02:34:38Z'}
    3: {started_at: '2027-01-09T02:34:43Z', heard_at: '2027-01-10T02:34:40Z', reported_at: '2027-01-10T02:34:38Z'}
  colocations:
  - id: '11.7'
    name: 11_orders
    is_stable: false
    backends: [10001, 10002, 10003, 10004]
    error: no backend
  repositories:
    0: {newest_at: '2027-01-09T23:04:43Z'}
  commits:
  - {database: shop, transaction: 71, label: load_1, committed_at: '2027-01-10T02:32:43Z'}
  loads:
    0:
      oldest_open: {transaction: 70, label: load_0, status: PREPARE, began_at: '2027-01-10T02:19:43Z'}
      led_by:
      - ['BE: 127.0.0.1', 1]
  jobs: []
checks:
  DORIS_LOADS_STUCK:
    severity: ok
    objects: []
    causes: [doris.loads_stuck.slow_publish]
