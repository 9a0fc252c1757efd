description: 'fe1/fe: no heartbeat for 37 d 12 h; not responding.'
source: https://github.com/apache/doris/issues/5415
state: healthy
changes:
  servers:
    0: {answers: false}
  frontends:
    0: {alive: false, heard_at: '2026-11-18T15:02:10.277372Z'}
  jobs: []
checks:
  DORIS_FE_DOWN:
    severity: critical
    objects: [fe1/fe]
    causes: [doris.fe_down.journal_grows]
