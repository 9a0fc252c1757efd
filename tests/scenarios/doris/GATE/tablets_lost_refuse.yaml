description: The safety check answers `refuse` under DORIS_TABLETS_LOST for the instances that the rule protects.
source: https://insight.xiaoduoai.com/intelligent-frontiers/tech/how-to-solve-the-doris-error-caused-by-sql-what-should-i-do-if-the-cpu-load-of-the-doris-cluster-data-node-is-full.html
state: healthy
changes:
  databases:
    0:
      counts: {Unrecoverable: 2}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [refuse, DORIS_TABLETS_LOST]
  prod/doris/be2/be: [refuse, DORIS_TABLETS_LOST]
  prod/doris/be3/be: [refuse, DORIS_TABLETS_LOST]
  prod/doris/be4/be: [refuse, DORIS_TABLETS_LOST]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_TABLETS_LOST, DORIS_WRITE_MAJORITY]
