description: 20 queries are planning, and the coordinator uses only 30 % of its CPU.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries:
    0: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    1: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    2: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    3: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    4: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    5: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    6: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    7: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    8: {state: PLANNING, elapsed_s: 30.0, cpu_s: 90.0}
    9: {id: 20260301_110000_00010_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q9,
      elapsed_s: 30.0, cpu_s: 90.0}
    10: {id: 20260301_110000_00011_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q10,
      elapsed_s: 30.0, cpu_s: 90.0}
    11: {id: 20260301_110000_00012_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q11,
      elapsed_s: 30.0, cpu_s: 90.0}
    12: {id: 20260301_110000_00013_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q12,
      elapsed_s: 30.0, cpu_s: 90.0}
    13: {id: 20260301_110000_00014_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q13,
      elapsed_s: 30.0, cpu_s: 90.0}
    14: {id: 20260301_110000_00015_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q14,
      elapsed_s: 30.0, cpu_s: 90.0}
    15: {id: 20260301_110000_00016_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q15,
      elapsed_s: 30.0, cpu_s: 90.0}
    16: {id: 20260301_110000_00017_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q16,
      elapsed_s: 30.0, cpu_s: 90.0}
    17: {id: 20260301_110000_00018_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q17,
      elapsed_s: 30.0, cpu_s: 90.0}
    18: {id: 20260301_110000_00019_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q18,
      elapsed_s: 30.0, cpu_s: 90.0}
    19: {id: 20260301_110000_00020_abcde, state: PLANNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q19,
      elapsed_s: 30.0, cpu_s: 90.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.planning.waits_for_catalog]
