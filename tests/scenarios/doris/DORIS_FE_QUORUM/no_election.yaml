description: 'the quorum: no FE in the inventory reports that it is the master.'
source: https://github.com/apache/doris/issues/7334
state: healthy
changes:
  frontends: $remove
  backends: $remove
  unread: {frontends: timed out, backends: timed out}
  servers:
    0: {follows: $remove}
    1: {follows: $remove}
    2: {follows: $remove}
  figures:
    1: {is_master: $remove}
  jobs: []
checks:
  DORIS_FE_QUORUM:
    severity: critical
    objects: [the quorum]
    causes: [doris.fe_quorum.no_election]
