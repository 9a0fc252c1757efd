description: 'fe1/fe: no heartbeat for 1 h; not responding.'
source: https://github.com/apache/doris/issues/5415
state: healthy
changes:
  servers:
    0: {answers: false}
  frontends:
    0: {alive: false, heard_at: '2026-12-26T02:02:10.277372Z'}
  jobs: []
checks:
  DORIS_FE_DOWN:
    severity: critical
    objects: [fe1/fe]
    causes: [doris.fe_down.crashed]
