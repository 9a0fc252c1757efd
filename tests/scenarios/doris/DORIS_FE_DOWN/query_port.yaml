description: 'fe1/fe: sends heartbeats, but does not respond to bdops: connection refused.'
source: https://github.com/apache/doris/issues/5804
state: healthy
changes:
  servers:
    0: {answers: false, error: connection refused}
  jobs: []
checks:
  DORIS_FE_DOWN:
    severity: warning
    objects: [fe1/fe]
    causes: [doris.fe_down.query_port]
