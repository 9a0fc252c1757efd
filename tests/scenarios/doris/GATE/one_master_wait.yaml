description: The safety check answers `wait` under DORIS_ONE_MASTER for the instances that the rule protects.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:42:01.047873Z'
  servers:
    0: {follows: '127.0.0.1:9013'}
  frontends:
    0: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z'}
    1: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z'}
    2: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z'}
  backends:
    0: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
    1: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
    2: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
    3: {started_at: '2027-01-09T02:42:01Z', heard_at: '2027-01-10T02:41:58Z', reported_at: '2027-01-10T02:41:56Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:12:01Z'}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY, DORIS_ONE_MASTER]
  prod/doris/fe3/fe: [refuse, DORIS_FE_MAJORITY, DORIS_ONE_MASTER]
  prod/doris/be1/be: [wait, DORIS_ONE_MASTER]
  prod/doris/be2/be: [wait, DORIS_ONE_MASTER]
  prod/doris/be3/be: [wait, DORIS_ONE_MASTER]
  prod/doris/be4/be: [wait, DORIS_ONE_MASTER]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY, DORIS_ONE_MASTER]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_ONE_MASTER, DORIS_WRITE_MAJORITY]
