description: 'be1/be: 92 % full.'
state: healthy
changes:
  backends:
    0: {fullest_percent: 92.0, data_bytes: 9, trash_bytes: 5}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_DISK:
    severity: critical
    objects: [be1/be]
    causes: [doris.disk.trash, doris.disk.unbalanced, doris.disk.full]
