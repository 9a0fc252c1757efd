description: 'The check reports critical: prod/es/node1: 4,000 of 4,096 files open, prod/es/node2: 4,000 of 4,096 files
  open, prod/es/node3: 4,000 of 4,096 files open.'
state: healthy
changes:
  servers:
    0: {open_files: 4000, most_files: 4096}
    1: {open_files: 4000, most_files: 4096}
    2: {open_files: 4000, most_files: 4096}
  indices: []
checks:
  ES_OPEN_FILES:
    severity: critical
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.open_files]
