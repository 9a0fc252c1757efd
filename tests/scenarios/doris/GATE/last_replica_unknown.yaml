description: The safety check answers `unknown` under DORIS_LAST_REPLICA for the instances that the rule protects.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:41:03.851238Z'
  expected:
    4: $remove
    5: $remove
    6: $remove
    1: {name: prod/doris/be1/be, role: be, host: be1}
    2: {name: prod/doris/be2/be, role: be, host: be2}
    3: {name: prod/doris/be3/be, host: be3}
  servers:
    4: $remove
    5: $remove
    6: $remove
    1: {follows: $remove, settings: $remove, name: prod/doris/be1/be}
    2: {follows: $remove, settings: $remove, name: prod/doris/be2/be}
    3: {name: prod/doris/be3/be}
  figures: {1: $remove, 2: $remove}
  queries:
  - {name: prod/doris/fe1/fe}
  memory: {3: $remove}
  frontends:
    0: {started_at: '2027-01-09T02:41:03Z', heard_at: '2027-01-10T02:41:00Z'}
    1: {instance: $remove, started_at: '2027-01-09T02:41:03Z', heard_at: '2027-01-10T02:41:00Z'}
    2: {instance: $remove, started_at: '2027-01-09T02:41:03Z', heard_at: '2027-01-10T02:41:00Z'}
  backends:
    0: {started_at: '2027-01-09T02:41:03Z', heard_at: '2027-01-10T02:41:00Z', reported_at: '2027-01-10T02:40:58Z'}
    1: {started_at: '2027-01-09T02:41:03Z', heard_at: '2027-01-10T02:41:00Z', reported_at: '2027-01-10T02:40:58Z'}
    2: {started_at: '2027-01-09T02:41:03Z', heard_at: '2027-01-10T02:41:00Z', reported_at: '2027-01-10T02:40:58Z'}
    3: {instance: $remove, alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:41:03Z',
      heard_at: '2027-01-10T02:16:03Z', reported_at: '2027-01-10T02:40:58Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:11:04Z'}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/be1/be: [unknown, DORIS_LOSSES_UNKNOWN, DORIS_WRITE_MAJORITY]
  prod/doris/be2/be: [unknown, DORIS_LOSSES_UNKNOWN, DORIS_WRITE_MAJORITY]
  prod/doris/be3/be: [unknown, DORIS_LOSSES_UNKNOWN, DORIS_WRITE_MAJORITY]
  prod/doris/fe1/fe prod/doris/be1/be: [unknown, DORIS_LOSSES_UNKNOWN, DORIS_WRITE_MAJORITY]
  prod/doris/be2/be prod/doris/be3/be: [unknown, DORIS_LAST_REPLICA, DORIS_LOSSES_UNKNOWN, DORIS_WRITE_MAJORITY]
