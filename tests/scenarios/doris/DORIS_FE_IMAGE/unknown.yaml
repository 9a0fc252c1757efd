description: 'Unknown: the master does not report checkpoint failures.'
state: healthy
changes:
  figures:
  - name: prod/doris/fe2/fe
    is_master: true
    compaction: {prod/doris/be1/be: 600}
  loads:
  - {database: shop, done: 2}
  jobs: []
checks:
  DORIS_FE_IMAGE:
    severity: unknown
    objects: []
    causes: [check.not_reported]
