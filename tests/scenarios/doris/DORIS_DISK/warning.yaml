description: 'be1/be:/data/1: 88 % full, 120.0 GiB free.'
source: https://github.com/apache/doris/issues/7615
state: healthy
changes:
  disks:
    0: {used_percent: 88.0}
    1: {used_percent: 88.0}
    2: {used_percent: 88.0}
    3: {used_percent: 88.0}
    4: {used_percent: 88.0}
    5: {used_percent: 88.0}
    6: {used_percent: 88.0}
  jobs: []
checks:
  DORIS_DISK:
    severity: warning
    objects: ['be1/be:/data/1', 'be1/be:/data/2', 'be2/be:/data/1', 'be2/be:/data/2', 'be3/be:/data/1', 'be4/be:/data/1',
      'be4/be:/data/2']
    causes: [doris.disk.full]
