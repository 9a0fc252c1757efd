description: 20260301_110000_00001_abcde of anna, running for 10 m, CPU 1 s; it has used almost no CPU.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries:
    1: $remove
    2: $remove
    3: $remove
    4: $remove
    5: $remove
    6: $remove
    7: $remove
    8: $remove
    0: {kind: INSERT, cpu_s: 1.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.idle_write]
