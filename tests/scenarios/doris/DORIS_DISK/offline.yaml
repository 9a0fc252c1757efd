description: 'be1/be:/data/1: the disk is offline, so its replicas are unusable.'
source: https://github.com/apache/doris/issues/30120
state: healthy
changes:
  disks:
    0: {online: false}
  jobs: []
checks:
  DORIS_DISK:
    severity: critical
    objects: ['be1/be:/data/1']
    causes: [doris.disk.offline]
