description: 'fe1/fe: the cluster does not list this server.'
source: https://github.com/apache/doris/issues/14688
state: healthy
changes:
  frontends:
    0: {instance: $remove, address: '127.0.0.1:9010'}
    1: {address: 'fe2:9010'}
    2: {address: 'fe3:9010'}
  jobs: []
checks:
  DORIS_FE_DOWN:
    severity: warning
    objects: [fe1/fe]
    causes: [doris.member.loopback]
