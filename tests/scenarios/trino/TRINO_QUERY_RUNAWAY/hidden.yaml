description: 'Unknown: bdops may see only its own user''s queries.'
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
  TRINO_QUERY_RUNAWAY:
    severity: unknown
    objects: []
    causes: [trino.queries.hidden]
