description: The safety check answers `refuse` under DORIS_LAST_REPLICA for the instances that the rule protects.
source: https://github.com/apache/doris/issues/24993
state: healthy
changes:
  spreads:
  - {table: shop.t, replicas: 2}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [refuse, DORIS_WRITE_MAJORITY]
  prod/doris/be2/be: [refuse, DORIS_WRITE_MAJORITY]
  prod/doris/be3/be: [refuse, DORIS_WRITE_MAJORITY]
  prod/doris/be4/be: [refuse, DORIS_WRITE_MAJORITY]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_LAST_REPLICA, DORIS_WRITE_MAJORITY]
