description: 'the quorum: loads and schema changes fail.'
state: healthy
changes:
  frontends:
    1: {is_master: $remove}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_FE_QUORUM:
    severity: critical
    objects: [the quorum]
    causes: [doris.fe_quorum.master_not_queried]
