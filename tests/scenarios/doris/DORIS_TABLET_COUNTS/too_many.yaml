description: 'the BEs: store 600,720 replicas, but the tables need about 960.'
state: healthy_2
changes:
  memory: $remove
  views: $remove
  repairs: $remove
  moves: $remove
  repositories: $remove
  quotas: $remove
  taken_at: '2027-01-10T02:35:14.975061Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z'}
    1: {started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z'}
    2: {started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z', tablets: 600000,
      reported_at: '2027-01-10T02:35:10Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z', reported_at: '2027-01-10T02:35:10Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z', reported_at: '2027-01-10T02:35:10Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:15Z', heard_at: '2027-01-10T02:35:12Z', reported_at: '2027-01-10T02:35:10Z'}
  jobs: []
checks:
  DORIS_TABLET_COUNTS:
    severity: warning
    objects: [be1/be, be2/be, be3/be, be4/be, the BEs]
    causes: [doris.tablet_counts.surplus, doris.tablet_counts.too_many, doris.tablet_counts.empty]
