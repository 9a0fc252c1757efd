description: The safety check answers `refuse` under DORIS_ONE_MASTER for the instances that the rule protects.
state: healthy
changes:
  frontends:
    1: {is_master: $remove}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
gate:
  prod/doris/fe1/fe: [refuse, DORIS_ONE_MASTER]
  prod/doris/fe2/fe: [refuse, DORIS_ONE_MASTER]
  prod/doris/fe3/fe: [refuse, DORIS_ONE_MASTER]
  prod/doris/be1/be: [refuse, DORIS_ONE_MASTER]
  prod/doris/be2/be: [refuse, DORIS_ONE_MASTER]
  prod/doris/be3/be: [refuse, DORIS_ONE_MASTER]
  prod/doris/be4/be: [refuse, DORIS_ONE_MASTER]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_ONE_MASTER]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_ONE_MASTER]
