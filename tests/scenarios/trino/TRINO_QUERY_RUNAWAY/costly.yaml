description: 20260301_110000_00001_abcde of anna, running for 10 m, CPU 1 d 1 h; that is much CPU for 1.0 GiB of input.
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
    0: {cpu_s: 90000.0, read_bytes: 1073741824}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.costly]
