description: The safety check answers `refuse` under DORIS_FE_RECOVERY for the instances that the rule protects.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:40:53.980058Z'
  servers:
    0:
      settings: {metadata_failure_recovery: 'true'}
  frontends:
    0: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z'}
    1: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z'}
    2: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z'}
  backends:
    0: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
    1: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
    2: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
    3: {started_at: '2027-01-09T02:40:54Z', heard_at: '2027-01-10T02:40:51Z', reported_at: '2027-01-10T02:40:49Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:10:54Z'}
  jobs: []
gate:
  prod/doris/fe1/fe: [refuse, DORIS_FE_RECOVERY]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [ok]
  prod/doris/be3/be: [ok]
  prod/doris/be4/be: [ok]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY, DORIS_FE_RECOVERY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_WRITE_MAJORITY]
