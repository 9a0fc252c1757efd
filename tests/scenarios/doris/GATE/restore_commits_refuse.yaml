description: The safety check answers `refuse` under DORIS_RESTORE_COMMITS for the instances that the rule protects.
state: healthy_2
changes:
  memory: $remove
  views: $remove
  repairs: $remove
  moves: $remove
  repositories: $remove
  quotas: $remove
  taken_at: '2027-01-10T02:35:12.792252Z'
  frontends:
    0: {started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z'}
    1: {started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z'}
    2: {started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z', reported_at: '2027-01-10T02:35:07Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z', reported_at: '2027-01-10T02:35:07Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z', reported_at: '2027-01-10T02:35:07Z'}
    3: {address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:12Z', heard_at: '2027-01-10T02:35:09Z', reported_at: '2027-01-10T02:35:07Z'}
  jobs:
    0: {state: COMMITTING, began_at: '2027-01-10T02:34:12Z', ended_at: '2027-01-10T02:34:12Z'}
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [wait, DORIS_RESTORE_COMMITS]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [wait, DORIS_RESTORE_COMMITS]
  prod/doris/be2/be: [wait, DORIS_RESTORE_COMMITS]
  prod/doris/be3/be: [wait, DORIS_RESTORE_COMMITS]
  prod/doris/be4/be: [wait, DORIS_RESTORE_COMMITS]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY, DORIS_RESTORE_COMMITS]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_RESTORE_COMMITS, DORIS_WRITE_MAJORITY]
