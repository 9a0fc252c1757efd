description: 'node2: 90 % of 10.0 GiB for queries is in use; 9.0 GiB by 1 ended query (20220727_082315_1_a).'
source: https://github.com/trinodb/trino/issues/13394
state: healthy_4
changes:
  servers:
    2:
      memory:
        reserved_bytes: 9663676416
        by_query: {20220727_082315_1_a: 9663676416}
  queries: []
checks:
  TRINO_MEMORY:
    severity: warning
    objects: [node2]
    causes: [trino.memory.leaked]
