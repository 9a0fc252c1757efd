description: 9 queries on the catalog lake use almost no CPU.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries:
    0: {elapsed_s: 100.0, cpu_s: 1.0}
    1: {elapsed_s: 100.0, cpu_s: 1.0}
    2: {elapsed_s: 100.0, cpu_s: 1.0}
    3: {elapsed_s: 100.0, cpu_s: 1.0}
    4: {elapsed_s: 100.0, cpu_s: 1.0}
    5: {elapsed_s: 100.0, cpu_s: 1.0}
    6: {elapsed_s: 100.0, cpu_s: 1.0}
    7: {elapsed_s: 100.0, cpu_s: 1.0}
    8: {elapsed_s: 100.0, cpu_s: 1.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.slow_source]
