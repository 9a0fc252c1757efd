description: Doris reports 2 tablets as oversized.
source: https://blog.csdn.net/zpf_940810653842/article/details/153463414
state: healthy_2
changes:
  taken_at: '2027-01-10T02:36:31.300752Z'
  frontends:
    0: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z'}
    1: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z'}
    2: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z'}
  backends:
    0: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z', reported_at: '2027-01-10T02:36:26Z'}
    1: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z', reported_at: '2027-01-10T02:36:26Z'}
    2: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z', reported_at: '2027-01-10T02:36:26Z'}
    3: {started_at: '2027-01-09T02:36:31Z', heard_at: '2027-01-10T02:36:28Z', reported_at: '2027-01-10T02:36:26Z'}
  databases:
    0:
      counts: {Oversize: 2}
      examples:
        Oversize: [100, 101]
  repositories:
    0: {newest_at: '2027-01-09T23:06:31Z'}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: ok
    objects: []
    causes: [doris.tablets.oversize]
