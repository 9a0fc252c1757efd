description: The safety check answers `refuse` under DORIS_FE_MAJORITY for the instances that the rule protects.
state: healthy_2
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [ok]
  prod/doris/be3/be: [ok]
  prod/doris/be4/be: [ok]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_WRITE_MAJORITY]
