description: The safety check answers `refuse` under DORIS_BE_UNREPORTED for the instances that the rule protects.
state: healthy
changes:
  backends:
    0: {version: $remove, heard_at: $remove, free_bytes: $remove, fullest_percent: $remove, started_at: '2026-12-26T03:02:10.277372Z',
      tablets: 37, has_reported: false}
    1: {address: '127.0.0.1:9052'}
    2: {address: '127.0.0.1:9053', error: 'java.net.ConnectException: Connection refused'}
    3: {address: '127.0.0.1:9054'}
  disks: []
  databases: []
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [wait, DORIS_BE_UNREPORTED]
  prod/doris/be3/be: [wait, DORIS_BE_UNREPORTED]
  prod/doris/be4/be: [wait, DORIS_BE_UNREPORTED]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_BE_UNREPORTED, DORIS_WRITE_MAJORITY]
