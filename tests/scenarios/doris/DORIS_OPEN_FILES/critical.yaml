description: 'be3/be: 65,000 of 65,536 files and sockets are open.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:41:39.280010Z'
  memory:
    2: {open_files: 65000}
  frontends:
    0: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z'}
    1: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z'}
    2: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z'}
  backends:
    0: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z', reported_at: '2027-01-10T02:41:34Z'}
    1: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z', reported_at: '2027-01-10T02:41:34Z'}
    2: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z', reported_at: '2027-01-10T02:41:34Z'}
    3: {started_at: '2027-01-09T02:41:39Z', heard_at: '2027-01-10T02:41:36Z', reported_at: '2027-01-10T02:41:34Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:11:39Z'}
  jobs: []
checks:
  DORIS_OPEN_FILES:
    severity: critical
    objects: [be3/be]
    causes: [doris.open_files]
