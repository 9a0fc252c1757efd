description: 'be1/be: a tablet has a compaction score of 600.'
state: healthy
changes:
  figures:
  - name: prod/doris/fe2/fe
    is_master: true
    compaction: {prod/doris/be1/be: 600}
  backends:
    0: {fullest_percent: 96.0}
  loads:
  - {database: shop, done: 2}
  jobs: []
checks:
  DORIS_COMPACTION:
    severity: critical
    objects: [be1/be]
    causes: [doris.compaction.disk_full]
