description: 20 queries of anna begin with the same text.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries:
    0: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    1: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    2: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    3: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    4: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    5: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    6: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    7: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    8: {sql: SELECT 1, elapsed_s: 100.0, cpu_s: 300.0}
    9: {id: 20260301_110000_00010_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    10: {id: 20260301_110000_00011_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    11: {id: 20260301_110000_00012_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    12: {id: 20260301_110000_00013_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    13: {id: 20260301_110000_00014_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    14: {id: 20260301_110000_00015_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    15: {id: 20260301_110000_00016_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    16: {id: 20260301_110000_00017_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    17: {id: 20260301_110000_00018_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    18: {id: 20260301_110000_00019_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
    19: {id: 20260301_110000_00020_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: SELECT
        1, elapsed_s: 100.0, cpu_s: 300.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: ok
    objects: []
    causes: [trino.query.repeated]
