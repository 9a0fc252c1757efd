description: The safety check answers `unknown` under TRINO_MEMORY_ROOM for the instances that the rule protects.
source: https://github.com/trinodb/trino/issues/18329
state: healthy_4
changes:
  servers:
    2: {state: SHUTTING_DOWN, draining_s: 25200.0}
  nodes:
    2: {state: shutting_down}
  queries: []
  hidden: no right
gate:
  prod/trino/node0: [unknown, TRINO_OUTAGE, TRINO_QUERIES_RUNNING]
  prod/trino/node1: [refuse, TRINO_MEMORY_ROOM, TRINO_WORKERS_STAY]
  prod/trino/node2: [ok]
  prod/trino/node0 prod/trino/node1: [unknown, TRINO_MEMORY_ROOM, TRINO_OUTAGE, TRINO_QUERIES_RUNNING, TRINO_WORKERS_STAY]
  prod/trino/node1 prod/trino/node2: [refuse, TRINO_MEMORY_ROOM, TRINO_WORKERS_STAY]
