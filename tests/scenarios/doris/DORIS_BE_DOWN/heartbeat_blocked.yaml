description: 'be4/be: no heartbeat for 3 s: java.net.UnknownHostException: be4; it responds to bdops, so the process is
  running.'
source: https://github.com/apache/doris-operator/issues/67
state: healthy
changes:
  backends:
    3: {alive: false, error: 'java.net.UnknownHostException: be4'}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: critical
    objects: [be4/be]
    causes: [doris.member.heartbeat_blocked]
