description: 'node2: it is SHUTTING_DOWN for 7 h; no query holds memory on it.'
source: https://github.com/trinodb/trino/issues/18329
state: healthy_4
changes:
  servers:
    2: {state: SHUTTING_DOWN, draining_s: 25200.0}
  nodes:
    2: {state: shutting_down}
  queries: []
  hidden: no right
checks:
  TRINO_NODE_DRAINING:
    severity: warning
    objects: [node2]
    causes: [trino.drain.waits_for_query]
