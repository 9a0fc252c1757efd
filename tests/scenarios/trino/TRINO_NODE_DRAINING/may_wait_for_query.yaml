description: 'node2: it is SHUTTING_DOWN for 50 m; no query holds memory on it.'
state: healthy_4
changes:
  servers:
    2: {state: SHUTTING_DOWN, draining_s: 3000.0}
  nodes:
    2: {state: shutting_down}
  queries:
  - {id: 20260301_110000_00001_abcde, state: RUNNING, user: anna, group: all, catalog: lake, kind: SELECT, sql: q0, elapsed_s: 3300.0,
    cpu_s: 9900.0}
checks:
  TRINO_NODE_DRAINING:
    severity: warning
    objects: [node2]
    causes: [trino.drain.may_wait_for_query]
