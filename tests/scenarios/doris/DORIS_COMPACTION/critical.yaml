description: 'be1/be: a tablet has a compaction score of 900.'
state: healthy
changes:
  figures:
    1:
      compaction: {prod/doris/be1/be: 900}
  jobs: []
checks:
  DORIS_COMPACTION:
    severity: critical
    objects: [be1/be]
    causes: [doris.compaction]
