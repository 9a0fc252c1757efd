description: 'be1/be:/data/1: 98 % full, 120.0 GiB free.'
source: https://github.com/apache/doris/issues/8550
state: healthy
changes:
  backends:
    0: {fullest_percent: 98.0}
  disks:
    0: {used_percent: 98.0}
  jobs: []
checks:
  DORIS_DISK:
    severity: critical
    objects: ['be1/be:/data/1']
    causes: [doris.disk.unbalanced, doris.disk.full]
