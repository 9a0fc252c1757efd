description: 'shop.orders: the restore is PENDING, and began 4 h ago.'
source: https://github.com/apache/doris/pull/8816
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:44.127375Z'
  memory:
    0: {limit_percent: $remove, limit_bytes: 61203283968}
    1: {limit_percent: $remove, limit_bytes: 61203283968}
    2: {limit_percent: $remove, limit_bytes: 61203283968}
    3: {limit_percent: $remove, limit_bytes: 61203283968}
  frontends:
    0: {started_at: $remove, version: 1.2.3-rc01-62a58bf, heard_at: '2027-01-10T02:34:41Z'}
    1: {started_at: $remove, version: 1.2.3-rc01-62a58bf, heard_at: '2027-01-10T02:34:41Z'}
    2: {started_at: $remove, version: 1.2.3-rc01-62a58bf, heard_at: '2027-01-10T02:34:41Z'}
  backends:
    0: {trash_bytes: $remove, host_memory_bytes: $remove, version: 1.2.3-rc01-62a58bf, started_at: '2027-01-09T02:34:44Z',
      heard_at: '2027-01-10T02:34:41Z', reported_at: '2027-01-10T02:34:39Z'}
    1: {trash_bytes: $remove, host_memory_bytes: $remove, version: 1.2.3-rc01-62a58bf, started_at: '2027-01-09T02:34:44Z',
      heard_at: '2027-01-10T02:34:41Z', reported_at: '2027-01-10T02:34:39Z'}
    2: {trash_bytes: $remove, host_memory_bytes: $remove, version: 1.2.3-rc01-62a58bf, started_at: '2027-01-09T02:34:44Z',
      heard_at: '2027-01-10T02:34:41Z', reported_at: '2027-01-10T02:34:39Z'}
    3: {trash_bytes: $remove, host_memory_bytes: $remove, version: 1.2.3-rc01-62a58bf, started_at: '2027-01-09T02:34:44Z',
      heard_at: '2027-01-10T02:34:41Z', reported_at: '2027-01-10T02:34:39Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:44Z'}
  jobs:
    0: {state: PENDING, began_at: '2027-01-09T22:34:44Z', ended_at: '2027-01-09T22:34:44Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.stalled_on_master]
