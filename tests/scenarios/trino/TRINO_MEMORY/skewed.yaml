description: 20260301_115950_00007_aaaaa fills only node2, so more workers will not help.
state: healthy_4
changes:
  servers:
    2:
      memory:
        reserved_bytes: 6442450944
        by_query: {20260301_115950_00007_aaaaa: 6442450944}
  queries: []
checks:
  TRINO_MEMORY:
    severity: ok
    objects: []
    causes: [trino.memory.skewed]
