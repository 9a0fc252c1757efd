description: 'be1/be: a tablet has a compaction score of 320.'
source: https://github.com/apache/doris/issues/4551
state: healthy
changes:
  figures:
    1:
      compaction: {prod/doris/be1/be: 320, prod/doris/be2/be: 320, prod/doris/be3/be: 320, prod/doris/be4/be: 320}
  jobs: []
checks:
  DORIS_COMPACTION:
    severity: warning
    objects: [be1/be, be2/be, be3/be, be4/be]
    causes: [doris.compaction]
