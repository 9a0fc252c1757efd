description: 'a:1: a tablet has a compaction score of 900.'
state: healthy
changes:
  figures:
    0:
      compaction: {'a:1': 900}
    1:
      compaction: {prod/doris/be1/be: $remove, prod/doris/be2/be: $remove, prod/doris/be3/be: $remove, prod/doris/be4/be: $remove,
        'a:1': 900}
    2:
      compaction: {'a:1': 900}
  disks: []
  databases:
    0: {id: 11}
  jobs:
  - {kind: rollup, database: shop, name: orders, state: RUNNING}
checks:
  DORIS_COMPACTION:
    severity: critical
    objects: ['a:1']
    causes: [doris.compaction.schema_change]
