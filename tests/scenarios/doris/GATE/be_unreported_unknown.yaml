description: The safety check answers `unknown` under DORIS_BE_UNREPORTED for the instances that the rule protects.
source: https://github.com/apache/doris/issues/5517
state: healthy
changes:
  backends:
    0: {has_reported: false}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [unknown, DORIS_BE_UNREPORTED]
  prod/doris/be3/be: [unknown, DORIS_BE_UNREPORTED]
  prod/doris/be4/be: [unknown, DORIS_BE_UNREPORTED]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [unknown, DORIS_BE_UNREPORTED, DORIS_WRITE_MAJORITY]
