description: 'Unknown: the master does not report compaction scores.'
source: https://github.com/apache/doris/issues/8446
state: healthy
changes:
  backends:
    0: {alive: false, error: epoch is not greater than local. ignore heartbeat.}
    1: {alive: false, error: epoch is not greater than local. ignore heartbeat.}
    2: {alive: false, error: epoch is not greater than local. ignore heartbeat.}
    3: {alive: false, error: epoch is not greater than local. ignore heartbeat.}
  jobs: []
checks:
  DORIS_COMPACTION:
    severity: unknown
    objects: []
    causes: [check.not_reported]
