description: 'be1/be: the cluster does not list this server.'
state: healthy
changes:
  backends: []
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: critical
    objects: [be1/be, be2/be, be3/be, be4/be]
    causes: [doris.be_down.no_backends, doris.member.not_listed]
