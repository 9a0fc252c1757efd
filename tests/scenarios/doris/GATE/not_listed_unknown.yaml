description: The safety check answers `unknown` under DORIS_NOT_LISTED for the instances that the rule protects.
state: healthy
changes:
  backends: []
  disks: []
  databases:
    0: {id: 11}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [unknown, DORIS_NOT_LISTED]
  prod/doris/be2/be: [unknown, DORIS_NOT_LISTED]
  prod/doris/be3/be: [unknown, DORIS_NOT_LISTED]
  prod/doris/be4/be: [unknown, DORIS_NOT_LISTED]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [unknown, DORIS_NOT_LISTED]
