description: 'shop.sums: 2 tablets unhealthy, 1 with no good replica.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:43:07.488184Z'
  frontends:
    0: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z'}
    1: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z'}
    2: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z'}
  backends:
    0: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z', reported_at: '2027-01-10T02:43:02Z'}
    1: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z', reported_at: '2027-01-10T02:43:02Z'}
    2: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z', reported_at: '2027-01-10T02:43:02Z'}
    3: {started_at: '2027-01-09T02:43:07Z', heard_at: '2027-01-10T02:43:04Z', reported_at: '2027-01-10T02:43:02Z'}
  views:
  - {name: shop.sums, unhealthy: 3, lost: 1}
  repositories:
    0: {newest_at: '2027-01-09T23:13:07Z'}
  jobs: []
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: critical
    objects: [shop.sums]
    causes: [doris.tablets.view]
