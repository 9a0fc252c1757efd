description: 'be1/be: has 0 tablets, while the others in its group have 240 each.'
state: healthy
changes:
  backends:
    0: {tablets: $remove}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_TABLET_COUNTS:
    severity: warning
    objects: [be1/be]
    causes: [doris.tablet_counts.empty]
