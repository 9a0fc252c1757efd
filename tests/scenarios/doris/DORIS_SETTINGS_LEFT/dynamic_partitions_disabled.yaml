description: '`dynamic_partition_enable` is false on the master, so loads fail once their partition is missing.'
state: healthy_2
changes:
  memory: $remove
  views: $remove
  repairs: $remove
  moves: $remove
  repositories: $remove
  quotas: $remove
  taken_at: '2027-01-10T02:35:17.729256Z'
  servers:
    1:
      settings: {dynamic_partition_enable: 'false'}
  frontends:
    0: {started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', votes: false}
    1: {started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z'}
    2: {started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', votes: false}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:17Z', heard_at: '2027-01-10T02:35:14Z', reported_at: '2027-01-10T02:35:12Z'}
  jobs: []
checks:
  DORIS_SETTINGS_LEFT:
    severity: ok
    objects: []
    causes: [doris.settings.dynamic_partitions_disabled]
