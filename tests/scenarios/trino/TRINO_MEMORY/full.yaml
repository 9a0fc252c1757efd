description: 'node1: 100 % of 10.0 GiB for queries is in use; the most by q1 (9.0 GiB).'
source: https://github.com/trinodb/trino/issues/1638
state: healthy_3
changes:
  servers:
    1:
      memory:
        reserved_bytes: 10737418240
        by_query: {q1: 9663676416}
  queries:
  - {id: q1, state: RUNNING, elapsed_s: 200.0, memory_bytes: 9663676416}
checks:
  TRINO_MEMORY:
    severity: critical
    objects: [node1]
    causes: [trino.memory.full]
