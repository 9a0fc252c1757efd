description: 'be1/be: the cluster does not list this server.'
state: healthy
changes:
  backends:
    0: {instance: $remove, address: '127.0.1.1:9050'}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: warning
    objects: [be1/be]
    causes: [doris.member.loopback]
