description: The newest BE heartbeat is minutes off.
source: https://github.com/apache/doris/issues/5635
state: healthy
changes:
  backends:
    0: {heard_at: '2026-12-26T02:59:10Z'}
    1: {heard_at: '2026-12-26T02:59:10Z'}
    2: {heard_at: '2026-12-26T02:59:10Z'}
    3: {heard_at: '2026-12-26T02:59:10Z'}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: ok
    objects: []
    causes: [doris.be_down.stale_heartbeats]
