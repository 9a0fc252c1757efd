description: The safety check answers `unknown` under DORIS_UNREAD for the instances that the rule protects.
state: healthy
changes:
  frontends: $remove
  backends: $remove
  unread: {frontends: timed out, backends: timed out}
  servers:
    0: {follows: $remove}
    1: {follows: $remove}
    2: {follows: $remove}
  jobs: []
gate:
  prod/doris/fe1/fe: [unknown, DORIS_UNREAD]
  prod/doris/fe2/fe: [unknown, DORIS_UNREAD]
  prod/doris/fe3/fe: [unknown, DORIS_UNREAD]
  prod/doris/be1/be: [unknown, DORIS_UNREAD]
  prod/doris/be2/be: [unknown, DORIS_UNREAD]
  prod/doris/be3/be: [unknown, DORIS_UNREAD]
  prod/doris/be4/be: [unknown, DORIS_UNREAD]
  prod/doris/fe1/fe prod/doris/fe2/fe: [unknown, DORIS_UNREAD]
  prod/doris/be3/be prod/doris/be4/be: [unknown, DORIS_UNREAD]
