description: 'shop: 1 of 320 tablets unhealthy (ReplicaMissing 1); disable_tablet_scheduler is on.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:27.742484Z'
  servers:
    1:
      settings: {disable_tablet_scheduler: 'true'}
  frontends:
    0: {started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z'}
    1: {started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z'}
    2: {started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z', reported_at: '2027-01-10T02:35:22Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z', reported_at: '2027-01-10T02:35:22Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z', reported_at: '2027-01-10T02:35:22Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:27Z', heard_at: '2027-01-10T02:35:24Z', reported_at: '2027-01-10T02:35:22Z'}
  databases:
    0:
      counts: {ReplicaMissing: 1}
      examples:
        ReplicaMissing: [7]
  repositories:
    0: {newest_at: '2027-01-09T23:05:28Z'}
  jobs:
    0: {kind: schema change, state: PENDING, began_at: '2027-01-09T13:35:28Z', ended_at: '2027-01-09T13:35:28Z'}
checks:
  DORIS_TABLETS_UNHEALTHY:
    severity: warning
    objects: [shop]
    causes: [doris.scheduler.disabled]
