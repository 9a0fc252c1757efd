description: The safety check answers `refuse` under DORIS_GROUP_REPLICA for the instances that the rule protects.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:25.256487Z'
  frontends:
    0: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z'}
    1: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z'}
    2: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z', reported_at: '2027-01-10T02:42:20Z'}
    1: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z', reported_at: '2027-01-10T02:42:20Z'}
    2: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z', reported_at: '2027-01-10T02:42:20Z'}
    3: {started_at: '2027-01-09T02:42:25Z', heard_at: '2027-01-10T02:42:22Z', group: etl, reported_at: '2027-01-10T02:42:20Z'}
  spreads:
    0:
      by_group: {default: 2, etl: 1}
  repositories:
    0: {newest_at: '2027-01-09T23:12:25Z'}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [ok]
  prod/doris/be3/be: [ok]
  prod/doris/be4/be: [refuse, DORIS_GROUP_REPLICA]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_GROUP_REPLICA, DORIS_WRITE_MAJORITY]
