description: The safety check answers `refuse` under DORIS_TABLETS_SHORT for the instances that the rule protects.
source: https://github.com/apache/doris/issues/6561
state: healthy
changes:
  databases:
    0:
      counts: {ReplicaMissing: 1}
  jobs: []
gate:
  prod/doris/fe1/fe: [ok]
  prod/doris/fe2/fe: [ok]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [wait, DORIS_TABLETS_SHORT]
  prod/doris/be2/be: [wait, DORIS_TABLETS_SHORT]
  prod/doris/be3/be: [wait, DORIS_TABLETS_SHORT]
  prod/doris/be4/be: [wait, DORIS_TABLETS_SHORT]
  prod/doris/fe1/fe prod/doris/fe2/fe: [refuse, DORIS_FE_MAJORITY]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_TABLETS_SHORT, DORIS_WRITE_MAJORITY]
