description: A session has many unclosed statements.
state: healthy
changes:
  servers:
    3:
      sessions:
      - {id: s, operations: 900}
checks:
  HIVE_HEAP:
    severity: ok
    objects: []
    causes: [hive.heap.unclosed_statements]
