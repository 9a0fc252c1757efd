description: Be1/be uses the most memory, 20.0 GiB; the limit of be1/be, be2/be, be3/be and 1 more is unknown.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:36:44.430272Z'
  frontends:
    0: {started_at: $remove, version: 2.1.3-rc01-62a58bf, heard_at: '2027-01-10T02:36:41Z'}
    1: {started_at: $remove, version: 2.1.3-rc01-62a58bf, heard_at: '2027-01-10T02:36:41Z'}
    2: {started_at: $remove, version: 2.1.3-rc01-62a58bf, heard_at: '2027-01-10T02:36:41Z'}
  backends:
    0: {trash_bytes: $remove, host_memory_bytes: $remove, version: 2.1.3-rc01-62a58bf, started_at: '2027-01-09T02:36:44Z',
      heard_at: '2027-01-10T02:36:41Z', reported_at: '2027-01-10T02:36:39Z'}
    1: {trash_bytes: $remove, host_memory_bytes: $remove, version: 2.1.3-rc01-62a58bf, started_at: '2027-01-09T02:36:44Z',
      heard_at: '2027-01-10T02:36:41Z', reported_at: '2027-01-10T02:36:39Z'}
    2: {trash_bytes: $remove, host_memory_bytes: $remove, version: 2.1.3-rc01-62a58bf, started_at: '2027-01-09T02:36:44Z',
      heard_at: '2027-01-10T02:36:41Z', reported_at: '2027-01-10T02:36:39Z'}
    3: {trash_bytes: $remove, host_memory_bytes: $remove, version: 2.1.3-rc01-62a58bf, started_at: '2027-01-09T02:36:44Z',
      heard_at: '2027-01-10T02:36:41Z', reported_at: '2027-01-10T02:36:39Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:06:44Z'}
  jobs:
    0: {kind: schema change, state: CANCELLED, began_at: '2027-01-10T02:06:44Z', ended_at: '2027-01-10T02:06:44Z', error: Timeout}
checks:
  DORIS_BE_MEMORY:
    severity: unknown
    objects: []
    causes: [doris.be_memory.unknown_limit]
