description: The safety check answers `unknown` under DORIS_LOSSES_UNKNOWN for the instances that the rule protects.
source: https://github.com/apache/doris/issues/14688
state: healthy
changes:
  frontends:
    0: {instance: $remove, address: '10.0.0.9:9010'}
    1: {address: 'fe2:9010'}
    2: {address: 'fe3:9010'}
  jobs: []
gate:
  prod/doris/fe1/fe: [unknown, DORIS_NOT_LISTED]
  prod/doris/fe2/fe: [unknown, DORIS_LOSSES_UNKNOWN]
  prod/doris/fe3/fe: [ok]
  prod/doris/be1/be: [ok]
  prod/doris/be2/be: [ok]
  prod/doris/be3/be: [ok]
  prod/doris/be4/be: [ok]
  prod/doris/fe1/fe prod/doris/fe2/fe: [unknown, DORIS_LOSSES_UNKNOWN, DORIS_NOT_LISTED]
  prod/doris/be3/be prod/doris/be4/be: [refuse, DORIS_WRITE_MAJORITY]
