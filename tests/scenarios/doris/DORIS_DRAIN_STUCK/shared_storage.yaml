description: The progress of the decommission of be4/be is unknown.
state: healthy_2
changes:
  commits: $remove
  loads: $remove
  taken_at: '2027-01-10T02:42:29.064892Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z'}
    1: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z'}
    2: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z', shares_storage: true, reported_at: '2027-01-10T02:42:24Z'}
    1: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z', shares_storage: true, reported_at: '2027-01-10T02:42:24Z'}
    2: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z', shares_storage: true, reported_at: '2027-01-10T02:42:24Z'}
    3: {started_at: '2027-01-09T02:42:29Z', heard_at: '2027-01-10T02:42:26Z', draining: true, shares_storage: true, reported_at: '2027-01-10T02:42:24Z'}
  databases:
    0:
      counts: {Unrecoverable: 1}
      examples:
        Unrecoverable: [3]
  spreads:
    0:
      leaving: []
  repositories:
    0: {newest_at: '2027-01-09T23:12:29Z'}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: unknown
    objects: []
    causes: [doris.drain.shared_storage]
