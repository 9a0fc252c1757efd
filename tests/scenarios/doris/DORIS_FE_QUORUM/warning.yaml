description: 'the quorum: the loss of one more follower stops all loads.'
source: https://github.com/apache/doris/issues/5415
state: healthy
changes:
  servers:
    0: {answers: false}
  frontends:
    0: {alive: false, heard_at: '2026-11-18T15:02:10.277372Z'}
  jobs: []
checks:
  DORIS_FE_QUORUM:
    severity: warning
    objects: [the quorum]
    causes: [doris.fe_quorum]
