description: 'be2/be: uses 56.0 GiB of its `mem_limit` of 57.6 GiB.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:31.689259Z'
  memory:
    1: {used_bytes: 60129542144}
  frontends:
    0: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z'}
    1: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z'}
    2: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
    1: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
    2: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
    3: {started_at: '2027-01-09T02:34:31Z', heard_at: '2027-01-10T02:34:28Z', reported_at: '2027-01-10T02:34:26Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:31Z'}
  jobs: []
checks:
  DORIS_BE_MEMORY:
    severity: warning
    objects: [be2/be]
    causes: [doris.be_memory]
