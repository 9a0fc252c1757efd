description: The safety check answers `unknown` under DORIS_REPLICAS_UNKNOWN for the instances that the rule protects.
source: https://github.com/apache/doris/issues/3238
state: healthy
changes:
  colocations:
  - {id: '11.7', name: 11_old, is_stable: false}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [unknown, DORIS_REPLICAS_UNKNOWN]
  prod/doris/be2/be: [unknown, DORIS_REPLICAS_UNKNOWN]
  prod/doris/be3/be: [unknown, DORIS_REPLICAS_UNKNOWN]
  prod/doris/be4/be: [unknown, DORIS_REPLICAS_UNKNOWN]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [unknown, DORIS_REPLICAS_UNKNOWN, DORIS_WRITE_MAJORITY]
