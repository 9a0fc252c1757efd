description: The safety check answers `unknown` under DORIS_TABLETS_SHORT for the instances that the rule protects.
source: https://github.com/apache/doris/issues/3698
state: healthy
changes:
  servers:
    3: {settings: $remove}
    4: {settings: $remove}
    5: {settings: $remove}
    6: {settings: $remove}
  backends:
    0: {address: '127.0.0.1:9051', fullest_percent: 41.5, has_reported: true, reported_at: '2026-12-25T07:02:10.277372Z'}
    1: {address: '127.0.0.1:9052', fullest_percent: 41.5}
    2: {address: '127.0.0.1:9053', fullest_percent: 96.0}
    3: {address: '127.0.0.1:9054', fullest_percent: 41.5}
  disks:
    0: {used_percent: 41.5}
    1: {used_percent: 38.0}
    2: {used_percent: 41.5}
    3: {used_percent: 38.0}
    4: {used_percent: 96.0}
    5: {used_percent: 41.5}
    6: {used_percent: 38.0}
  databases:
    0:
      id: 11
      counts: {ReplicaMissing: 2}
      examples:
        ReplicaMissing: [7, 8]
  repairs:
  - {tablet: 500, state: PENDING, error: unable to find dest path for new replica}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [wait, DORIS_TABLETS_SHORT]
  prod/doris/be2/be: [unknown, DORIS_BE_UNREPORTED, DORIS_TABLETS_SHORT]
  prod/doris/be3/be: [unknown, DORIS_BE_UNREPORTED, DORIS_TABLETS_SHORT]
  prod/doris/be4/be: [unknown, DORIS_BE_UNREPORTED, DORIS_TABLETS_SHORT]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [unknown, DORIS_BE_UNREPORTED, DORIS_TABLETS_SHORT, DORIS_WRITE_MAJORITY]
