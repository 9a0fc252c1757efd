description: 'fe2/fe: the old generation of 6.2 GiB is 99 % full.'
source: https://github.com/apache/doris/issues/27251
state: healthy
changes:
  figures:
    1: {old_heap: 6643777536, old_heap_max: 6710886400}
  jobs: []
checks:
  DORIS_FE_HEAP:
    severity: warning
    objects: [fe2/fe]
    causes: [doris.fe_heap]
