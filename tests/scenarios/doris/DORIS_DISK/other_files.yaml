description: 'be1/be:/d: 92 % full.'
state: healthy
changes:
  disks:
  - {backend: 10001, path: /d, used_percent: 92.0, data_bytes: 1, other_bytes: 9}
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_DISK:
    severity: critical
    objects: ['be1/be:/d']
    causes: [doris.disk.other_files, doris.disk.unbalanced, doris.disk.full]
