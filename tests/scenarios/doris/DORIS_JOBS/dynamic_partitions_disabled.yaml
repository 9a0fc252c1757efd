description: 'shop.orders: Doris has not maintained its dynamic partitions for 1 d 6 h.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:43:02.088029Z'
  servers:
    0:
      settings: {dynamic_partition_enable: 'false'}
    1:
      settings: {dynamic_partition_enable: 'false'}
    2:
      settings: {dynamic_partition_enable: 'false'}
  frontends:
    0: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z'}
    1: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z'}
    2: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z'}
  backends:
    0: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z', reported_at: '2027-01-10T02:42:57Z'}
    1: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z', reported_at: '2027-01-10T02:42:57Z'}
    2: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z', reported_at: '2027-01-10T02:42:57Z'}
    3: {started_at: '2027-01-09T02:43:02Z', heard_at: '2027-01-10T02:42:59Z', reported_at: '2027-01-10T02:42:57Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:13:02Z'}
  jobs:
    0: {ended_at: $remove, kind: dynamic partition, state: LATE, began_at: '2027-01-08T20:43:02Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.settings.dynamic_partitions_disabled]
